/**
 * Converts between JSON and the stored encoding for topics that have schemas. Usable on any thread.
 */
@NullMarked
package io.taffrail.gateway.schema;

import org.jspecify.annotations.NullMarked;
