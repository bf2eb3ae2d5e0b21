package io.taffrail.protocol.api;

import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Returns NOT_LEADER_OR_FOLLOWER for partition requests on a node that stores no partitions, so
 * that the client looks up the leader again. The node advertises a broker's API versions for the
 * same reason as {@link NotCoordinatorHandler}: otherwise a client that assumes the first node's
 * versions for all nodes could not bootstrap from it.
 */
public final class NotLeaderHandler implements ApiHandler {

    private final ApiKeys api;
    private final ApiRange range;

    private NotLeaderHandler(ApiKeys api, int min, int max) {
        this.api = api;
        this.range = ApiRange.of(api, min, max);
    }

    /** One handler for each partition leader API. */
    public static List<ApiHandler> all() {
        return Stream.of(
                        new NotLeaderHandler(ApiKeys.PRODUCE, 3, 13),
                        new NotLeaderHandler(ApiKeys.FETCH, 4, 18),
                        new NotLeaderHandler(ApiKeys.LIST_OFFSETS, 1, 11),
                        new NotLeaderHandler(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4),
                        new NotLeaderHandler(ApiKeys.DELETE_RECORDS, 0, 2),
                        new NotLeaderHandler(ApiKeys.SHARE_FETCH, 1, 2),
                        new NotLeaderHandler(ApiKeys.SHARE_ACKNOWLEDGE, 1, 2),
                        new NotLeaderHandler(ApiKeys.DESCRIBE_PRODUCERS, 0, 0))
                .map(ApiHandler.class::cast)
                .toList();
    }

    @Override
    public ApiRange range() {
        return range;
    }

    @Override
    public void handle(Exchange exchange) {
        ApiMessage rejection =
                errorResponse(api, exchange.version(), exchange.request(ApiMessage.class));
        if (rejection == null) {
            // With acks=0 the client reads no response, but notices a closed connection.
            exchange.closeConnection(
                    "records with acks=0 were sent to a node that is not the leader of any partition");
        } else {
            exchange.respond(rejection);
        }
    }

    /** The API's error response; null if the request expects no response. */
    static @Nullable ApiMessage errorResponse(ApiKeys api, short version, ApiMessage request) {
        return KafkaErrorResponse.of(api, version, request, Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
