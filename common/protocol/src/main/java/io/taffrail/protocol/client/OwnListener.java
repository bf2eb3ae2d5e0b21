package io.taffrail.protocol.client;

import io.taffrail.protocol.wire.PipeListener;
import org.jspecify.annotations.Nullable;

/** The listener of the client's own process, which it can reach without sockets. Thread-safe. */
public interface OwnListener {

    OwnListener NONE = _ -> null;

    /** Null if that address needs a socket. */
    @Nullable PipeListener pipesAt(NodeAddress address);
}
