/**
 * Samples of a topic, read only on request and limited in records, bytes and time. Sampling blocks
 * the caller's thread. Does not depend on HTTP or WebSocket.
 */
@NullMarked
package io.taffrail.gateway.dashboard.sample;

import org.jspecify.annotations.NullMarked;
