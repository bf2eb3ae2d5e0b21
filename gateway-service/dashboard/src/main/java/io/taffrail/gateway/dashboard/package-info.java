/**
 * JSON views of the cluster, built by pure code from the responses of brokers, coordinators and
 * controllers, and merge patches between them. Usable on any thread; requests to other nodes return
 * futures. Does not depend on HTTP or WebSocket.
 */
@NullMarked
package io.taffrail.gateway.dashboard;

import org.jspecify.annotations.NullMarked;
