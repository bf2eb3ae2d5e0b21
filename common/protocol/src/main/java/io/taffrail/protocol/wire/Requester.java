package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.Caller;

/**
 * The client on whose behalf a node forwards a request.
 *
 * @param clientId the client's id, or empty
 */
public record Requester(Caller caller, String clientId) {

    /**
     * Whether the requester is a client rather than a node, so that its identity must be forwarded.
     */
    public boolean isClient() {
        return !caller.isNode();
    }
}
