package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.GatewayConfig;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.idempotency.IdempotencyKey;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TransactionPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes to a topic that grows or is recreated during an upload, or before a retry. */
@Tag("slow")
class ChangingTopicTest {
    private static final String NDJSON = "application/x-ndjson";

    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lines | /topics/lines/records?mode=record&results=stream | {"partition":%d,"value":1} | "partition":
                    objects | /v3/clusters/memory-cluster-id/topics/objects/records | {"partition_id":%d,"value":{"type":"JSON","data":1}} | "partition_id":
                    """)
    void aStreamUsesTheCurrentPartitions(String topic, String path, String record, String field)
            throws Exception {
        gateway.cluster().addTopic(topic, 2);
        try (var upload = new Upload(path, "Content-Type: " + NDJSON)) {
            upload.send(record.formatted(1) + "\n");
            assertThat(upload.nextReport()).contains(field + 1);

            gateway.cluster().createPartitions(topic, 6, false).join();
            upload.send(record.formatted(5) + "\n");
            assertThat(upload.nextReport()).contains(field + 5);

            recreate(topic);
            upload.send(record.formatted(1) + "\n");
            assertThat(upload.nextReport()).contains("has no partition 1");

            gateway.cluster().deleteTopic(topic).join();
            upload.send(record.formatted(0) + "\n");
            assertThat(upload.nextReport()).contains("topic " + topic + " does not exist");
        }
    }

    @Test
    void aKeyBelongsToTheTopicThatReceivesTheRecords() throws Exception {
        gateway.cluster().addTopic("slow", 1);
        String path = "/topics/slow/records";
        // Larger than the socket buffers, so the gateway has started reading by the time it is
        // sent.
        String blankLines = (" ".repeat(1023) + "\n").repeat(4096);
        try (var upload = new Upload(path, "Content-Type: " + NDJSON + "\r\nIdempotency-Key: u")) {
            upload.send(blankLines);
            recreate("slow");
            upload.send("7\n");
            upload.send("");
            assertThat(upload.nextReport()).contains("\"ok\":1");
        }

        var retry =
                http.post(path, blankLines + "7\n", "Content-Type", NDJSON, "Idempotency-Key", "u");

        assertThat(retry.headers().firstValue("Idempotency-Replayed")).hasValue("true");
        assertThat(committedCount("slow")).isOne();
    }

    @Test
    void aTransactionIsNewToARecreatedTopic() throws Exception {
        transaction("one", "invoices");
        recreate("invoices");

        assertThat(transaction("one", "invoices").headers().firstValue("Idempotency-Replayed"))
                .isEmpty();
        assertThat(transaction("one", "invoices").headers().firstValue("Idempotency-Replayed"))
                .hasValue("true");
        assertThat(committedCount("invoices")).isOne();
    }

    @Test
    void aTransactionIsNeitherReplayedNorRepeatedWhenOneOfItsTopicsWasRecreated() throws Exception {
        transaction("two", "debits", "credits");
        recreate("credits");

        HttpResponse<String> retry = transaction("two", "debits", "credits");

        assertThat(retry.statusCode()).isEqualTo(422);
        assertThat(retry.body()).contains("recreated");
        assertThat(committedCount("debits")).isOne();
    }

    @Test
    void aKeyThatIsStoredUnderItsLegacyHashIsFound() throws Exception {
        gateway.cluster().addTopic("upgraded", 1);
        MessageDigest request = digest("POST", "/transactions", "", "application/json");
        request.update("{\"records\":[{\"topic\":\"upgraded\",\"value\":1}]}".getBytes(UTF_8));
        var legacy =
                new IdempotencyKey(
                        IdempotencyKey.hash(digest("User:ANONYMOUS", "", "three")),
                        IdempotencyKey.hash(request));
        var record =
                new NewRecord(null, "1".getBytes(UTF_8), List.of(), 0, System.currentTimeMillis());
        assertThat(keyedWrites().write(legacy, AtomicWrite.of("upgraded", List.of(record))).join())
                .isInstanceOf(CallResult.Success.class);

        assertThat(transaction("three", "upgraded").headers().firstValue("Idempotency-Replayed"))
                .contains("true");
        assertThat(transaction("three", "upgraded", "upgraded").statusCode()).isEqualTo(422);
        assertThat(committedCount("upgraded")).isOne();
    }

    private static HttpResponse<String> transaction(String key, String... topics) throws Exception {
        String records =
                Arrays.stream(topics)
                        .map(topic -> "{\"topic\":\"" + topic + "\",\"value\":1}")
                        .collect(Collectors.joining(","));
        return http.post(
                "/transactions",
                "{\"records\":[" + records + "]}",
                "Idempotency-Key",
                key,
                "Content-Type",
                "application/json");
    }

    private static MessageDigest digest(String... texts) {
        MessageDigest digest = IdempotencyKey.digest();
        for (String text : texts) {
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, text.length()));
            digest.update(text.getBytes(UTF_8));
        }
        return digest;
    }

    private static IdempotentWrites keyedWrites() {
        return new IdempotentWrites(
                bean(TransactionPorts.class),
                gateway.cluster(),
                gateway.cluster(),
                bean(IdempotencyPartitions.class),
                gateway.cluster().linked().keyedWrites(),
                bean(GatewayConfig.class).nodeId());
    }

    private static <T> T bean(Class<T> type) {
        return gateway.beans(type).iterator().next();
    }

    private static void recreate(String topic) {
        gateway.cluster().deleteTopic(topic).join();
        gateway.cluster().addTopic(topic, 1);
    }

    private static int committedCount(String topic) {
        return gateway.transactions().committed(HttpProbe.partition(topic)).size();
    }

    /** A chunked POST. Java's client reads no response before it has sent the whole body. */
    private static final class Upload implements AutoCloseable {
        private final Socket socket = new Socket("localhost", gateway.port());
        private final BufferedReader response =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

        Upload(String path, String headers) throws IOException {
            socket.setSoTimeout(15_000);
            socket.setSendBufferSize(64 * 1024);
            write(
                    "POST "
                            + path
                            + " HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n"
                            + headers
                            + "\r\n\r\n");
        }

        /** An empty chunk ends the body. */
        void send(String chunk) throws IOException {
            write(Integer.toHexString(chunk.length()) + "\r\n" + chunk + "\r\n");
        }

        private void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }

        String nextReport() throws IOException {
            String line = response.readLine();
            while (!line.startsWith("{")) {
                line = response.readLine();
            }
            return line;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
