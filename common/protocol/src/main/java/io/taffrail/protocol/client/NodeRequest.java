package io.taffrail.protocol.client;

import io.taffrail.protocol.wire.Requester;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A request to another node.
 *
 * @param lane requests on one lane share a connection, and get their responses in order
 * @param version the exact version, or {@link NodeClient#HIGHEST_COMMON}
 * @param requester the user on whose behalf it is sent; null for this node
 */
public record NodeRequest(
        NodeAddress address,
        Lane lane,
        ApiMessage message,
        int version,
        @Nullable Requester requester,
        long timeoutMs,
        boolean expectsResponse) {}
