/**
 * The Kafka protocol server: connections with in-order responses and backpressure, and the routing
 * of requests to handlers. A connection's state is owned by its event loop.
 */
@NullMarked
package io.taffrail.protocol.server;

import org.jspecify.annotations.NullMarked;
