/**
 * Records of topics that have schemas: written and read as JSON, stored as their schema says. Any
 * thread.
 */
@NullMarked
package io.taffrail.gateway.schema;

import org.jspecify.annotations.NullMarked;
