package io.taffrail.gateway.rest.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every read path returns each record once when a compressed batch is decoded in several chunks.
 */
@Tag("slow")
class CompressedBacklogTest {

    private static final int COUNT = 1_203;
    private static final Pattern OFFSET = Pattern.compile("\"offset\":(\\d+)");
    private static final List<Integer> ALL = IntStream.range(0, COUNT).boxed().toList();

    private static MemoryGateway gateway;
    private static ConsumerProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new ConsumerProbe(gateway);
        gateway.cluster().addTopic("packed", 1);
        fill("packed");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** A small batch, 6 MB in one batch, a record of 2 MB, and a small batch. */
    private static void fill(String topic) {
        write(topic, 1, 10);
        write(topic, 1_200, 5_000);
        write(topic, 1, 2_000_000);
        write(topic, 1, 10);
    }

    private static void write(String topic, int count, int size) {
        var writer = new BatchWriter(Compression.GZIP, 64 << 20);
        byte[] value = ("\"" + "z".repeat(size) + "\"").getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < count; i++) {
            writer.append(1000, null, value, List.of());
        }
        gateway.cluster()
                .produce(new TopicPartition(topic, 0), writer.build(), ProduceAcks.ALL, 1000)
                .join();
    }

    private static List<Integer> offsets(String text) {
        return OFFSET.matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "records?, application/json",
        "records?filter=zz&, application/json",
        "records?order=time&max_bytes=16000000&, application/json",
        "records?search=zz&, application/x-ndjson",
        "records?, application/x-ndjson",
        "sse?, text/event-stream"
    })
    void pagesStreamsAndSearches(String query, String accept) throws Exception {
        String path = "/topics/packed/" + query + "from=earliest&limit=" + COUNT;
        var response = http.request("GET", path, "", "Accept", accept);
        assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        assertThat(offsets(response.body())).isEqualTo(ALL);
    }

    @Test
    void oneRecord() throws Exception {
        assertThat(offsets(http.get("/topics/packed/partitions/0/records/900").body()))
                .containsExactly(900);
        assertThat(http.get("/topics/packed/partitions/0/records/1201").body())
                .contains("z".repeat(2_000_000));
    }

    @Test
    void pollsAndTheirRetries() throws Exception {
        String path = http.subscribed("pollers", "packed", "\"name\":\"c\"") + "/records?";
        List<Integer> all = new ArrayList<>();
        for (int batch = 1; all.size() < COUNT; batch++) {
            String body = http.get(path + "timeout=10000&max_bytes=1500000").body();
            assertThat(offsets(body)).isNotEmpty();
            assertThat(http.get(path + "retry=" + batch).body()).isEqualTo(body);
            all.addAll(offsets(body));
        }
        assertThat(all).isEqualTo(ALL);
    }

    @Test
    void socketsAtTheEndOfTheLogDoNotCountAsSlow() throws Exception {
        gateway.cluster().addTopic("live", 1);
        String path = "/topics/live/ws?on_slow=close&batch=100";
        try (var json = SocketProbe.open(gateway, path);
                var binary = SocketProbe.open(gateway, path, "bin.v1.taffrail.io")) {
            json.hear("caught_up");
            binary.hear("subscribed");
            binary.hear("caught_up");
            fill("live");
            List<Integer> all = new ArrayList<>();
            while (all.size() < COUNT) {
                all.addAll(offsets(json.hear("records")));
            }
            assertThat(all).isEqualTo(ALL);
            assertThat(baseOffsets(binary)).containsExactly(0L, 1L, 1_201L, 1_202L);
        }
    }

    @Test
    void aBinarySocketGetsEachBatchOfABacklogOnce() throws Exception {
        String path = "/topics/packed/ws?from=earliest";
        try (var binary = SocketProbe.open(gateway, path, "bin.v1.taffrail.io")) {
            binary.hear("subscribed");
            assertThat(baseOffsets(binary)).containsExactly(0L, 1L, 1_201L, 1_202L);
        }
    }

    private static List<Long> baseOffsets(SocketProbe probe) throws InterruptedException {
        List<Long> offsets = new ArrayList<>();
        var header = new BatchHeader();
        while (!offsets.contains(COUNT - 1L)) {
            ByteBuffer frame = probe.hearBinary();
            int at = 5 + frame.getShort(3) + 4;
            for (; header.wrapIfComplete(frame, at); at += header.sizeInBytes()) {
                offsets.add(header.baseOffset());
            }
        }
        return offsets;
    }
}
