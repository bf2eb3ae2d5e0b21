package io.taffrail.gateway.ws;

import io.taffrail.gateway.memory.Spool;
import io.taffrail.kernel.runtime.Clock;
import java.util.function.Consumer;

/**
 * What the sockets of a gateway share.
 *
 * @param spool stores what clients have not read yet
 * @param silenceMsMax how long a client may neither send nor read
 * @param onClose counts the sockets that the gateway closes
 */
record SocketContext(Clock clock, Spool spool, long silenceMsMax, Consumer<CloseReason> onClose) {}
