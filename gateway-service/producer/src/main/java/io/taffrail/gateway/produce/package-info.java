/**
 * The batching producer behind HTTP and WebSocket: records of many requests share one Produce
 * request per partition. Callers on any thread append under their lane's lock; outcomes are
 * reported on the connection's thread, outside of the lock.
 */
@NullMarked
package io.taffrail.gateway.produce;

import org.jspecify.annotations.NullMarked;
