/**
 * Frames and messages: the API catalogue, and the decoding and encoding of requests and responses.
 * Stateless, so it runs on the calling thread.
 */
@NullMarked
package io.taffrail.protocol.wire;

import org.jspecify.annotations.NullMarked;
