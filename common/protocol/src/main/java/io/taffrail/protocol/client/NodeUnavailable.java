package io.taffrail.protocol.client;

import io.taffrail.protocol.wire.Api;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * No response arrived: the node is unreachable, disconnected or too slow. Whether it processed the
 * request is unknown.
 */
public final class NodeUnavailable extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isUnknownApi;

    public NodeUnavailable(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    public static NodeUnavailable unknownApi(NodeAddress node, Api api) {
        return new NodeUnavailable("node " + node + " does not support " + api.name(), null, true);
    }

    private NodeUnavailable(String message, @Nullable Throwable cause, boolean isUnknownApi) {
        super(message, cause);
        this.isUnknownApi = isUnknownApi;
    }

    /**
     * Whether the request was not sent because the node does not support it, as with an older
     * release.
     */
    public boolean isUnknownApi() {
        return isUnknownApi;
    }
}
