/**
 * Reads and searches, as pages and as streams. Each request runs on a virtual thread, which may
 * block.
 */
@NullMarked
package io.taffrail.gateway.rest.read;

import org.jspecify.annotations.NullMarked;
