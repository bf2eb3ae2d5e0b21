package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that read late or never, over real connections. */
@Tag("slow")
class FlowControlTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static MemoryGateway gateway;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static double unsentBytes() {
        return gateway.meters().get("taffrail.gateway.spool").gauge().value();
    }

    @Test
    void aClientThatSendsCommandsFasterThanItReadsIsSlowedDown() throws Exception {
        int count = 60_000;
        byte[] ping = RawSocket.frame(0x89, new byte[125]);
        try (var raw = RawSocket.open(gateway, "/ws")) {
            var sending =
                    new FutureTask<>(() -> {
                        for (int i = 0; i < count; i++) {
                            raw.send(ping);
                            raw.send(RawSocket.text("{\"type\":\"ping\",\"id\":\"" + i + "\"}"));
                        }
                        return count;
                    });
            Thread.ofVirtual().start(sending);
            await().atMost(SOON).until(() -> unsentBytes() > Socket.UNSENT_BYTES_MAX);
            for (int i = 0; i < count; i++) {
                assertThat(raw.readSkippingPings(0x8a)).hasSize(125);
                assertThat(raw.readSkippingPings(0x81)).asString().contains("\"" + i + "\"");
                if (i % 1_000 == 0) {
                    assertThat(unsentBytes()).isLessThan(1.1 * Socket.UNSENT_BYTES_MAX);
                }
            }
            assertThat(sending.get()).isEqualTo(count);
        }
    }

    @Test
    void stalledSocketsCostAReaderNothingAndCanContinue() throws Exception {
        String value = addLargeRecord(gateway);
        String path = "/topics/large/ws?from=earliest";
        List<RawSocket> stalled = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            stalled.add(RawSocket.open(gateway, path));
        }
        // More than the share of the heap.
        await().atMost(SOON).until(() -> unsentBytes() > 50_000_000);
        try (var reader = SocketProbe.open(gateway, path)) {
            assertThat(reader.hear("record").contains(value)).isTrue();
        }
        for (RawSocket socket : stalled) {
            assertThat(socket.readSkippingPings(0x81)).hasSizeGreaterThan(value.length());
            socket.close();
        }
        await().atMost(SOON).until(() -> unsentBytes() == 0);
    }

    @Test
    void anActiveClientWithABacklogOutlivesStalledOnes() throws Exception {
        Map<String, Object> settings =
                Map.of("taffrail.gateway.ping", "1s", "taffrail.gateway.silence-max", "3s");
        try (var impatient = MemoryGateway.start(settings)) {
            String value = addLargeRecord(impatient);
            var closed =
                    impatient
                            .meters()
                            .get("taffrail.websocket.closed")
                            .tag("reason", "silent")
                            .functionCounter();
            try (var active = RawSocket.open(impatient, "/topics/large/ws?from=earliest")) {
                for (int i = 1; i <= 2; i++) {
                    int count = i;
                    try (var silent = RawSocket.open(impatient, "/ws")) {
                        await().atMost(SOON)
                                .until(() -> {
                                    active.send(RawSocket.frame(0x8a, new byte[0]));
                                    return closed.count() == count;
                                });
                        assertThat(ByteBuffer.wrap(silent.readSkippingPings(0x88)).getShort())
                                .isEqualTo((short) CloseCode.SILENT);
                    }
                }
                assertThat(active.readSkippingPings(0x81)).hasSizeGreaterThan(value.length());
            }
        }
    }

    private static String addLargeRecord(MemoryGateway to) {
        to.cluster().addTopic("large", 1);
        to.cluster().configure("large", "max.message.bytes", "13000000");
        String value = "v".repeat(12_000_000);
        var writer = new BatchWriter(Compression.NONE, 1);
        writer.append(1000, null, value.getBytes(StandardCharsets.US_ASCII), List.of());
        to.cluster()
                .produce(new TopicPartition("large", 0), writer.build(), ProduceAcks.ALL, 1000)
                .join();
        return value;
    }

    @ParameterizedTest
    @CsvSource({
        "0,1002",
        "1005,1002",
        "1015,1002",
        "2999,1002",
        "5000,1002",
        "1001,1001",
        "3000,3000"
    })
    void onlyAValidCloseCodeIsEchoed(int sent, int expected) throws Exception {
        var closed =
                gateway.meters()
                        .get("taffrail.websocket.closed")
                        .tag("reason", "protocol")
                        .functionCounter();
        double before = closed.count();
        try (var raw = RawSocket.open(gateway, "/ws")) {
            raw.send(RawSocket.frame(0x88, new byte[] {(byte) (sent >> 8), (byte) sent}));
            assertThat(raw.closeCode()).isEqualTo(expected);
        }
        await().until(() -> closed.count() == before + (sent == expected ? 0 : 1));
    }

    @Test
    void aBlockedHttpStreamOutlivesTheConnectionTimeout() throws Exception {
        try (var impatient = MemoryGateway.start(Map.of())) {
            impatient.setConnectionTimeout(2_000);
            String value = addLargeRecord(impatient);
            var stream =
                    impatient
                            .uri("/topics/large/records?from=earliest&limit=1")
                            .toURL()
                            .openConnection();
            stream.setRequestProperty("Accept", "application/x-ndjson");
            stream.setReadTimeout((int) SOON.toMillis());
            try (var body = stream.getInputStream()) {
                for (int i = 0; i < 2; i++) {
                    try (var idle = new java.net.Socket("localhost", impatient.port())) {
                        idle.setSoTimeout((int) SOON.toMillis());
                        assertThat(idle.getInputStream().read()).isEqualTo(-1);
                    }
                }
                assertThat(body.readAllBytes().length).isGreaterThan(value.length());
            }
        }
    }
}
