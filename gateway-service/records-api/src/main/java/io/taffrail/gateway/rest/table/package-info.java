/**
 * Reads and conditional writes of a compacted topic by key. Each request runs on a virtual thread,
 * which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.table;

import org.jspecify.annotations.NullMarked;
