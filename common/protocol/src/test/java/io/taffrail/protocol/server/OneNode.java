package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.RegionRecords;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A single node that serves the initial requests of Kafka's clients. It returns the client's name
 * as the cluster id.
 */
final class OneNode {

    private static final int ID = 1;

    private OneNode() {}

    static ApiRouter router(IntSupplier port, Supplier<RegionRecords> records) {
        var router = new ApiRouter();
        return router.add(
                List.of(
                        handler(ApiRange.of(ApiKeys.METADATA, 9, 13), _ -> metadata(port)),
                        handler(
                                ApiRange.of(ApiKeys.DESCRIBE_CLUSTER, 0, 2),
                                exchange -> cluster(exchange, port)),
                        handler(ApiRange.of(ApiKeys.FETCH, 13, 17), _ -> fetched(records.get())),
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of()))));
    }

    interface Response {
        ApiMessage to(Exchange exchange);
    }

    static ApiHandler handler(ApiRange range, Response response) {
        return new ApiHandler() {
            @Override
            public ApiRange range() {
                return range;
            }

            @Override
            public void handle(Exchange exchange) {
                exchange.respond(response.to(exchange));
            }
        };
    }

    static MetadataResponseData metadata(IntSupplier port) {
        var response = new MetadataResponseData().setClusterId("one").setControllerId(ID);
        response.brokers()
                .add(
                        new MetadataResponseBroker()
                                .setNodeId(ID)
                                .setHost("localhost")
                                .setPort(port.getAsInt()));
        return response;
    }

    private static DescribeClusterResponseData cluster(Exchange exchange, IntSupplier port) {
        var response =
                new DescribeClusterResponseData()
                        .setClusterId(exchange.access().caller().principal().toString())
                        .setControllerId(ID);
        response.brokers()
                .add(
                        new DescribeClusterBroker()
                                .setBrokerId(ID)
                                .setHost("localhost")
                                .setPort(port.getAsInt()));
        return response;
    }

    private static FetchResponseData fetched(RegionRecords records) {
        return new FetchResponseData()
                .setResponses(
                        List.of(
                                new FetchResponseData.FetchableTopicResponse()
                                        .setPartitions(
                                                List.of(
                                                        new FetchResponseData.PartitionData()
                                                                .setRecords(records)))));
    }
}
