/**
 * Load generators that use the stock Java clients and work against any server with the same
 * protocol. Each runs as a separate process; its main thread consumes, and {@code LatencyLoad}
 * sends from a second thread.
 */
@NullMarked
package io.taffrail.bench.load;

import org.jspecify.annotations.NullMarked;
