package io.taffrail.protocol.api;

import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Returns NOT_COORDINATOR for group and transaction requests on a node without coordinators, so
 * that the client looks up the coordinator. The node advertises a coordinator's API versions,
 * because some clients, such as kafkajs, assume that all nodes support the versions of the first.
 * If a coordinator shares the listener, its handlers take precedence.
 */
public final class NotCoordinatorHandler implements ApiHandler {

    private final ApiKeys api;
    private final ApiRange range;

    private NotCoordinatorHandler(ApiKeys api, int min, int max) {
        this.api = api;
        this.range = ApiRange.of(api, min, max);
    }

    /** One handler for each coordinator API. */
    public static List<ApiHandler> all() {
        return Stream.of(
                        new NotCoordinatorHandler(ApiKeys.OFFSET_COMMIT, 2, 10),
                        new NotCoordinatorHandler(ApiKeys.OFFSET_FETCH, 1, 10),
                        new NotCoordinatorHandler(ApiKeys.JOIN_GROUP, 0, 9),
                        new NotCoordinatorHandler(ApiKeys.HEARTBEAT, 0, 4),
                        new NotCoordinatorHandler(ApiKeys.LEAVE_GROUP, 0, 5),
                        new NotCoordinatorHandler(ApiKeys.SYNC_GROUP, 0, 5),
                        new NotCoordinatorHandler(ApiKeys.DESCRIBE_GROUPS, 0, 6),
                        new NotCoordinatorHandler(ApiKeys.DELETE_GROUPS, 0, 3),
                        new NotCoordinatorHandler(ApiKeys.OFFSET_DELETE, 0, 0),
                        new NotCoordinatorHandler(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 0, 1),
                        new NotCoordinatorHandler(ApiKeys.CONSUMER_GROUP_DESCRIBE, 0, 1),
                        new NotCoordinatorHandler(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, 1),
                        new NotCoordinatorHandler(ApiKeys.STREAMS_GROUP_DESCRIBE, 0, 1),
                        new NotCoordinatorHandler(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 5),
                        new NotCoordinatorHandler(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4),
                        new NotCoordinatorHandler(ApiKeys.END_TXN, 0, 5),
                        new NotCoordinatorHandler(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1),
                        new NotCoordinatorHandler(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1),
                        new NotCoordinatorHandler(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1),
                        new NotCoordinatorHandler(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0),
                        new NotCoordinatorHandler(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0),
                        new NotCoordinatorHandler(ApiKeys.TXN_OFFSET_COMMIT, 0, 6),
                        new NotCoordinatorHandler(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0))
                .map(ApiHandler.class::cast)
                .toList();
    }

    @Override
    public ApiRange range() {
        return range;
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(
                errorResponse(api, exchange.version(), exchange.request(ApiMessage.class)));
    }

    /** Kafka's request classes put the error in the right fields for each API. */
    static ApiMessage errorResponse(ApiKeys api, short version, ApiMessage request) {
        return Objects.requireNonNull(
                KafkaErrorResponse.of(api, version, request, Errors.NOT_COORDINATOR), "a response");
    }
}
