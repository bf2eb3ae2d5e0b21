package io.taffrail.protocol.api;

import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Forwards requests that only the controller can decide, in the version that the client used. */
public final class ForwardingHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    /** A few hundred topics. */
    private static final int LARGE_BYTES = 8 * 1024;

    /**
     * The maximum wait for a change to reach this node's metadata. If the controller fails just
     * then, the response is sent anyway.
     */
    private static final long REFRESH_TIMEOUT_MS = 1_000;

    private static final Set<ApiKeys> READ_ONLY_APIS =
            EnumSet.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, ApiKeys.DESCRIBE_QUORUM);

    private final ApiRange range;
    private final ControllerLink link;

    private ForwardingHandler(ApiRange range, ControllerLink link) {
        this.range = range;
        this.link = link;
    }

    /** One handler for each API that the controller decides. */
    public static List<ApiHandler> all(ControllerLink link) {
        return List.of(
                new ForwardingHandler(ApiRange.of(ApiKeys.CREATE_TOPICS, 2, 7), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.DELETE_TOPICS, 1, 6), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.CREATE_PARTITIONS, 0, 3), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.ALTER_CONFIGS, 0, 2), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.ELECT_LEADERS, 0, 2), link),
                new ForwardingHandler(
                        ApiRange.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 0, 1), link),
                new ForwardingHandler(
                        ApiRange.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, 0), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.UNREGISTER_BROKER, 0, 0), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.UNREGISTER_CONTROLLER, 0, 0), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.UPDATE_FEATURES, 0, 2), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.DESCRIBE_QUORUM, 0, 2), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.ADD_RAFT_VOTER, 0, 1), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.REMOVE_RAFT_VOTER, 0, 0), link),
                new ForwardingHandler(
                        ApiRange.of(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, 0), link),
                new ForwardingHandler(ApiRange.of(ApiKeys.ALTER_CLIENT_QUOTAS, 0, 1), link));
    }

    static ApiHandler of(ApiKeys api, int min, int max, ControllerLink link) {
        return new ForwardingHandler(ApiRange.of(api, min, max), link);
    }

    @Override
    public ApiRange range() {
        return range;
    }

    @Override
    public void handle(Exchange exchange) {
        ApiMessage request = exchange.request(ApiMessage.class);
        CompletableFuture<ApiMessage> forwarded =
                exchange.frameBytes() > LARGE_BYTES
                        ? link.sendLargeFor(exchange.requester(), request, exchange.version())
                        : link.sendFor(
                                exchange.requester(),
                                request,
                                exchange.version(),
                                TIMEOUT_MS,
                                ApiMessage.class);
        forwarded.whenComplete((response, failure) -> {
            if (failure == null) {
                respondAfterMetadataRefresh(exchange, response);
            } else {
                Errors error =
                        isOlderController(failure)
                                ? Errors.UNSUPPORTED_VERSION
                                : Errors.NOT_CONTROLLER;
                exchange.executor().execute(() -> respondFailed(exchange, error));
            }
        });
    }

    /**
     * Responds once this node has the change, because the client's next request may depend on it.
     */
    private void respondAfterMetadataRefresh(Exchange exchange, ApiMessage response) {
        if (READ_ONLY_APIS.contains(ApiKeys.forId(range.key()))) {
            exchange.respond(response);
        } else {
            exchange.executor()
                    .completeOnTimeout(link.refresh(), false, REFRESH_TIMEOUT_MS)
                    .thenRun(() -> exchange.respond(response));
        }
    }

    private static boolean isOlderController(@Nullable Throwable failure) {
        return failure instanceof NodeUnavailable unavailable
                ? unavailable.isUnknownApi()
                : failure != null && isOlderController(failure.getCause());
    }

    private void respondFailed(Exchange exchange, Errors error) {
        if (!exchange.isConnected()) {
            return;
        }
        var rejection =
                KafkaErrorResponse.of(
                        ApiKeys.forId(range.key()),
                        exchange.version(),
                        exchange.request(ApiMessage.class),
                        error);
        if (rejection == null) {
            exchange.closeConnection("the controller cannot be reached");
        } else {
            exchange.respond(rejection);
        }
    }
}
