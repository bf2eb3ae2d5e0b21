/**
 * Runs many WebSocket subscribers, with and without a group, while a gateway is killed, and
 * verifies their records against the producer's acknowledgements. One selector thread owns all
 * sockets and their recorded state.
 */
@NullMarked
package io.taffrail.bench.subscribers;

import org.jspecify.annotations.NullMarked;
