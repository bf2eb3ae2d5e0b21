/**
 * The batching producer for HTTP and WebSocket: the records of many requests share one Produce
 * request per partition. Callers on any thread append while holding their lane's lock. Results are
 * reported on the connection's thread, without the lock.
 */
@NullMarked
package io.taffrail.gateway.produce;

import org.jspecify.annotations.NullMarked;
