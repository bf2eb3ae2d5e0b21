/**
 * Verifies writing and reading with synthetic records: once a second on the canary's timer, and
 * during a failover test on the caller's thread. Responses arrive on any thread. Depends on the
 * cluster client interfaces, not on HTTP or WebSocket.
 */
@NullMarked
package io.taffrail.gateway.canary;

import org.jspecify.annotations.NullMarked;
