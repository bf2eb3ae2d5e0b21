/**
 * Requests that a gateway sends to another gateway. Each request runs on a virtual thread, which
 * may block.
 */
@NullMarked
package io.taffrail.gateway.rest.peer;

import org.jspecify.annotations.NullMarked;
