/**
 * Serialization for topics that have schemas. The schemas come from a gateway, and are requested
 * only if a record or a topic has one. Used by the command's thread.
 */
@NullMarked
package io.taffrail.cli.schema;

import org.jspecify.annotations.NullMarked;
