package io.taffrail.gateway.ws;

import io.taffrail.gateway.rest.connection.ConnectionLimit;

/**
 * The limits of WebSockets.
 *
 * @param sockets the limit on open sockets, beyond which connections are rejected
 * @param messageBytesMax the maximum size of a client message
 * @param subscriptionsMax the maximum number of subscriptions per socket
 * @param pingMs how often an idle socket is pinged
 * @param inactivityMsMax how long a socket may go without sending or reading before it is closed
 */
public record SocketLimits(
        ConnectionLimit sockets,
        int messageBytesMax,
        int subscriptionsMax,
        long pingMs,
        long inactivityMsMax) {}
