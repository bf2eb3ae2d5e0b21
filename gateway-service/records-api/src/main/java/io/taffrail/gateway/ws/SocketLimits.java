package io.taffrail.gateway.ws;

import io.taffrail.gateway.rest.connection.ConnectionBound;

/**
 * The bounds of WebSockets.
 *
 * @param sockets how many may be open; one more is refused
 * @param messageBytesMax the largest message of a client
 * @param subscriptionsMax subscriptions on one socket
 * @param pingMs how often a silent socket gets a ping
 * @param silenceMsMax how long a socket may neither send nor read before it is closed
 */
public record SocketLimits(
        ConnectionBound sockets,
        int messageBytesMax,
        int subscriptionsMax,
        long pingMs,
        long silenceMsMax) {}
