/**
 * Writes of HTTP and WebSocket clients that happen as a whole or not at all. Writes of many
 * requests share a transaction. All of it lives on one loop; clients ask from any thread.
 */
@NullMarked
package io.taffrail.gateway.transaction;

import org.jspecify.annotations.NullMarked;
