/**
 * The connections of streaming responses, and the limit on their number. Each request runs on a
 * virtual thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.connection;

import org.jspecify.annotations.NullMarked;
