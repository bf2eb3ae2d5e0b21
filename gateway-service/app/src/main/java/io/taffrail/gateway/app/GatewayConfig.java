package io.taffrail.gateway.app;

import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.dashboard.OpenListeners;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.lag.LagLimits;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.rest.connection.ConnectionLimit;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.ws.SocketLimits;
import io.taffrail.kernel.config.SettingsReview;
import java.util.Map;

/**
 * The configuration of a gateway.
 *
 * @param nodeId 1000 or higher
 * @param brokerProperties settings with Kafka's names, which apply unless the cluster overrides
 *     them
 * @param bodyBytesMax the size limit of an HTTP body
 * @param requestBytesMax the total memory for HTTP requests and their responses
 * @param topicCreationTimeoutMs how long a new topic may take to get its leaders
 * @param streams the limit on open server-sent event and NDJSON responses
 * @param tableSpace the space for the indexes of compacted topics
 * @param keySpace the space for the index of idempotency keys
 * @param spoolSpace the space for the output that clients of sockets and streams have not read yet
 * @param pulls limits on REST consumers
 * @param lags limits on measuring consumer group lag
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
        ConnectionLimit streams,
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
