package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.BatchingProducer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers that send faster than the brokers write. */
@Tag("slow")
class ProducerSocketTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int COUNT = 60;

    private final MemoryGateway gateway =
            MemoryGateway.start(Map.of("taffrail.gateway.produce-buffer-bytes", "1MB"));

    @BeforeEach
    void holdWrites() {
        gateway.cluster().addTopic("orders", 1);
        gateway.cluster().holdWrites();
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/topics/orders/produce", "/ws"})
    void aFastProducerWaitsAndNoFrameIsRejected(String path) throws Exception {
        try (var raw = RawSocket.open(gateway, path)) {
            var sending = sendUntilSlowedDown(raw, path);

            gateway.cluster().releaseWrites();

            for (int i = 0; i < COUNT; i++) {
                assertThat(raw.readSkippingPings(0x81))
                        .asString()
                        .contains("\"offset\":" + i + ",");
            }
            assertThat(sending.get()).isEqualTo(COUNT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/topics/orders/produce", "/ws"})
    void aShutdownRespondsToEveryFrameThatItWrites(String path) throws Exception {
        try (var raw = RawSocket.open(gateway, path);
                var idle = RawSocket.open(gateway, path)) {
            var _ = sendUntilSlowedDown(raw, path);
            var closing =
                    CompletableFuture.runAsync(
                            gateway.node()::closeStreams, Thread::startVirtualThread);
            assertThat(idle.readSkippingPings(0x81)).asString().contains("going_away");

            gateway.cluster().releaseWrites();

            int responses = 0;
            String frame;
            while (!(frame = new String(raw.readSkippingPings(0x81), StandardCharsets.UTF_8))
                    .contains("going_away")) {
                assertThat(frame).contains("\"offset\":" + responses++ + ",");
            }
            assertThat(raw.closeCode()).isEqualTo(CloseCode.GOING_AWAY);
            closing.get();
            assertThat(gateway.cluster().endOffset(ORDERS)).isPositive().isEqualTo(responses);
        }
    }

    private FutureTask<Integer> sendUntilSlowedDown(RawSocket raw, String path) {
        String value = "x".repeat(50_000);
        String command =
                "{\"type\":\"produce\",\"id\":\"p\",\"topic\":\"orders\",\"records\":[{\"value\":\"%s\"}]}";
        byte[] frame = RawSocket.text(path.equals("/ws") ? command.formatted(value) : value);
        var sending =
                new FutureTask<>(() -> {
                    for (int i = 0; i < COUNT; i++) {
                        raw.send(frame);
                    }
                    return COUNT;
                });
        Thread.ofVirtual().start(sending);
        await().until(gateway.beans(BatchingProducer.class).iterator().next()::isHalfFull);
        return sending;
    }
}
