package io.taffrail.protocol.client;

import io.netty.util.concurrent.ScheduledFuture;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.Envelope;
import io.taffrail.protocol.wire.Requester;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A pending request to a node and the future of its response. Owned by the connection's event loop.
 */
final class PendingNodeRequest {

    private static final short ENVELOPE_VERSION = 0;

    final Api api;
    final ApiMessage request;
    final CompletableFuture<ApiMessage> result;
    final int wantedVersion;

    /** The user on whose behalf it is sent; null for this node. */
    final @Nullable Requester requester;

    final long timeoutMs;
    final boolean expectsResponse;
    short version;
    int correlationId;
    @Nullable ScheduledFuture<?> timeout;

    PendingNodeRequest(
            Api api,
            ApiMessage request,
            CompletableFuture<ApiMessage> response,
            int wantedVersion,
            @Nullable Requester requester,
            long timeoutMs,
            boolean expectsResponse) {
        this.expectsResponse = expectsResponse;
        this.wantedVersion = wantedVersion;
        this.requester = requester;
        this.api = api;
        this.request = request;
        this.result = response;
        this.timeoutMs = timeoutMs;
    }

    void stopTimer() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    /** Wraps the request in an envelope that identifies the user, and unwraps the response. */
    PendingNodeRequest inEnvelope(Requester sender, short toVersion, NodeAddress address) {
        stopTimer();
        var opened = new CompletableFuture<ApiMessage>();
        opened.whenComplete((response, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            try {
                result.complete(Envelope.unwrap((EnvelopeResponseData) response, api, toVersion));
            } catch (RuntimeException rejected) {
                result.completeExceptionally(
                        new NodeUnavailable(
                                "node %s did not accept a %s request"
                                        .formatted(address, sender.caller().principal()),
                                rejected));
            }
        });
        return new PendingNodeRequest(
                ApiCatalog.get(ApiKeys.ENVELOPE.id),
                Envelope.wrap(api, toVersion, request, sender),
                opened,
                ENVELOPE_VERSION,
                null,
                timeoutMs,
                true);
    }
}
