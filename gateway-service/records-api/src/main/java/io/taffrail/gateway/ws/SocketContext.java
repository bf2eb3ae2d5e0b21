package io.taffrail.gateway.ws;

import io.taffrail.gateway.memory.Spool;
import io.taffrail.kernel.runtime.Clock;
import java.util.function.Consumer;

/**
 * The state that a gateway's sockets share.
 *
 * @param spool stores output that clients have not read yet
 * @param inactivityMsMax how long a client may go without sending or reading
 * @param onClose counts the sockets that the gateway closes
 */
record SocketContext(
        Clock clock, Spool spool, long inactivityMsMax, Consumer<CloseReason> onClose) {}
