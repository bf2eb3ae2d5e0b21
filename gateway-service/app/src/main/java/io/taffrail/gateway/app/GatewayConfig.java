package io.taffrail.gateway.app;

import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.dashboard.OpenListeners;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.lag.LagLimits;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.rest.connection.ConnectionBound;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.ws.SocketLimits;
import io.taffrail.kernel.config.SettingsReview;
import java.util.Map;

/**
 * The configuration of a gateway.
 *
 * @param nodeId from 1000
 * @param brokerProperties settings in Kafka's names that hold where the cluster has none
 * @param bodyBytesMax the largest HTTP body
 * @param requestBytesMax what HTTP requests and their answers may hold in all
 * @param topicCreationTimeoutMs how long a new topic may take to get its leaders
 * @param streams how many answers may stay open, as server-sent events or NDJSON
 * @param tableSpace for the indexes of compacted topics
 * @param keySpace for the index of idempotency keys
 * @param spoolSpace for the output that clients of sockets and streams have not read yet
 * @param pulls bounds on REST consumers
 * @param lags bounds on what is measured of groups
 * @param listensOn the addresses of its own listeners
 */
public record GatewayConfig(
        int nodeId,
        Map<String, String> brokerProperties,
        int bodyBytesMax,
        long requestBytesMax,
        int topicCreationTimeoutMs,
        ProducerLimits producer,
        FeedLimits fetches,
        SocketLimits sockets,
        ConnectionBound streams,
        IndexSpace tableSpace,
        IndexSpace keySpace,
        IndexSpace spoolSpace,
        PullLimits pulls,
        LagLimits lags,
        OpenListeners.Bound listensOn) {

    public GatewayConfig {
        SettingsReview.require(brokerProperties);
    }
}
