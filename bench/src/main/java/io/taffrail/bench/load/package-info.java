/**
 * Loads that use stock Java clients, and are the same for every server with that protocol. Each is
 * a process of its own; its main thread consumes, and {@code LatencyLoad} sends from a second.
 */
@NullMarked
package io.taffrail.bench.load;

import org.jspecify.annotations.NullMarked;
