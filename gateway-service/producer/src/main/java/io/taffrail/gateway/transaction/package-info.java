/**
 * Atomic writes of HTTP and WebSocket clients. The writes of many requests share a transaction. All
 * state is confined to one event loop, and writes may be submitted from any thread.
 */
@NullMarked
package io.taffrail.gateway.transaction;

import org.jspecify.annotations.NullMarked;
