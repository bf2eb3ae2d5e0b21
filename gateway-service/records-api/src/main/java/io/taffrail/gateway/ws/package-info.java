/**
 * WebSockets: the handshake, RFC 6455 framing, and sessions that subscribe and produce. Framing is
 * implemented here so that a record's frame is encoded once for all sockets. A socket's input is
 * handled by one of the container's virtual threads at a time, and each subscription writes from
 * its own thread.
 */
@NullMarked
package io.taffrail.gateway.ws;

import org.jspecify.annotations.NullMarked;
