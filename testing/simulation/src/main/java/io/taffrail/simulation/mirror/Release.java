package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.simulation.backup.Site;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** What a simulated cluster claims to be. Its responses lack what that release lacks. */
enum Release {
    TAFFRAIL,
    KAFKA_2_8,
    KAFKA_2_8_WITHOUT_TOPIC_IDS;

    private static final Map<ApiKeys, Integer> VERSIONS_OF_2_8 =
            Map.of(
                    ApiKeys.FETCH,
                    12,
                    ApiKeys.METADATA,
                    11,
                    ApiKeys.LIST_OFFSETS,
                    6,
                    ApiKeys.OFFSET_FETCH,
                    7,
                    ApiKeys.FIND_COORDINATOR,
                    3);

    Connections of(Site site) {
        Connections sockets = site.connect();
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return sockets.bootstrapServers();
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                    throws IOException {
                if (request instanceof ApiVersionsRequestData) {
                    return versions();
                }
                // A simulated gateway has only its coordinators.
                boolean isForBroker =
                        request instanceof MetadataRequestData
                                || request instanceof DescribeConfigsRequestData
                                || request instanceof DescribeAclsRequestData
                                || request instanceof DescribeClientQuotasRequestData
                                || request instanceof FindCoordinatorRequestData;
                return reduced(
                        sockets.send(
                                isForBroker && node.equals(site.gateway())
                                        ? bootstrapServers().getFirst()
                                        : node,
                                request,
                                version));
            }
        };
    }

    private ApiVersionsResponseData versions() {
        var response = new ApiVersionsResponseData();
        for (ApiKeys api : ApiKeys.values()) {
            int latest =
                    this == TAFFRAIL
                            ? api.latestVersion()
                            : VERSIONS_OF_2_8.getOrDefault(api, (int) api.latestVersion());
            response.apiKeys()
                    .add(
                            new ApiVersionsResponseData.ApiVersion()
                                    .setApiKey(api.id)
                                    .setMaxVersion((short) latest));
        }
        if (this == TAFFRAIL) {
            response.apiKeys()
                    .add(
                            new ApiVersionsResponseData.ApiVersion()
                                    .setApiKey(ApiCatalog.EXPORT_METADATA));
        }
        return response;
    }

    private ApiMessage reduced(ApiMessage response) {
        if (this == KAFKA_2_8_WITHOUT_TOPIC_IDS
                && response instanceof MetadataResponseData metadata) {
            metadata.topics().forEach(topic -> topic.setTopicId(Uuid.ZERO_UUID));
        }
        if (this != TAFFRAIL && response instanceof FetchResponseData fetch) {
            fetch.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(each -> each.errorCode() != Errors.NONE.code())
                    .forEach(each ->
                            each.setHighWatermark(-1)
                                    .setLastStableOffset(-1)
                                    .setLogStartOffset(-1));
        }
        return response;
    }
}
