/**
 * Traces a single record: sends it like any other, and polls its leader for the state of the
 * replicas. Tracing blocks the caller's thread. Does not depend on HTTP or WebSocket.
 */
@NullMarked
package io.taffrail.gateway.dashboard.trace;

import org.jspecify.annotations.NullMarked;
