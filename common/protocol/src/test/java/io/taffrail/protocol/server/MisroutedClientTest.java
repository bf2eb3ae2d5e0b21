package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Java client finds its coordinator, whichever id it is given first (KIP-1242). */
class MisroutedClientTest {

    private final AtomicInteger port = new AtomicInteger();
    private final AtomicInteger lookups = new AtomicInteger();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the gateway of the same process, 1000, false",
        "a node that has left the address, 1001, true"
    })
    void aTransactionalProducerStarts(String name, int firstId, boolean looksUpAgain)
            throws IOException {
        var config =
                new ServerConfig(
                        "127.0.0.1",
                        0,
                        1,
                        4 << 20,
                        1 << 20,
                        1 << 20,
                        32,
                        NodeMemory.OF_PROCESS,
                        5,
                        60_000);
        try (var server =
                WireServer.start(config, router(firstId), Clock.system(), RequestObserver.NONE)) {
            port.set(server.port());
            var producer =
                    new KafkaProducer<>(
                            Map.of(
                                    "bootstrap.servers",
                                    "127.0.0.1:" + port,
                                    "transactional.id",
                                    "orders",
                                    "max.block.ms",
                                    20_000),
                            new StringSerializer(),
                            new StringSerializer());
            try {
                producer.initTransactions();
            } finally {
                producer.close(Duration.ZERO);
            }
        }
        assertThat(lookups.get() > 1).isEqualTo(looksUpAgain);
    }

    private ApiRouter router(int firstId) {
        var kafka = new Endpoint(Endpoint.KAFKA, "node", 9092);
        MetadataImage image =
                MetadataImage.EMPTY
                        .evolve(new ClusterCreated("one"), 1)
                        .evolve(registered(1, kafka), 2)
                        .evolve(registered(1000, kafka, new Endpoint("HTTP", "node", 8080)), 3);
        var router = new ApiRouter();
        return router.add(
                List.of(
                        new ApiVersionsHandler(router, 1, () -> image),
                        OneNode.handler(
                                ApiRange.of(ApiKeys.METADATA, 9, 13),
                                _ -> OneNode.metadata(port::get)),
                        OneNode.handler(
                                ApiRange.of(ApiKeys.FIND_COORDINATOR, 3, 3),
                                _ ->
                                        new FindCoordinatorResponseData()
                                                .setNodeId(
                                                        lookups.getAndIncrement() == 0
                                                                ? firstId
                                                                : 1)
                                                .setHost("127.0.0.1")
                                                .setPort(port.get())),
                        OneNode.handler(
                                ApiRange.of(ApiKeys.INIT_PRODUCER_ID, 0, 4),
                                _ -> new InitProducerIdResponseData().setProducerId(7))));
    }

    private static NodeRegistered registered(int id, Endpoint... endpoints) {
        return new NodeRegistered(
                new NodeImage(
                        id,
                        NodeRole.of(id),
                        1,
                        new UUID(1, id),
                        List.of(endpoints),
                        null,
                        false,
                        false,
                        List.of()));
    }
}
