package io.taffrail.gateway.rest.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchStreamTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MemoryCluster cluster = new MemoryCluster();
    private final RequestMemory memory = new RequestMemory(64 << 20);
    private final Searches searches = new Searches(cluster, KnownSchemas.NONE, memory.reading());

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void failsIfTheTopicIsRecreatedDuringAWrite(int newRecords) {
        createTopic(3);
        var stream = stream();
        var out =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        cluster.deleteTopic("orders").join();
                        createTopic(newRecords);
                    }
                };

        assertThatThrownBy(stream.start(out)::join)
                .hasCauseInstanceOf(IncompleteResponseException.class);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("deleted and recreated")
                .hasLineCount(1);
    }

    @Test
    void aStalledSearchReleasesItsSlotAndStillCompletes() {
        createTopic(3);
        var stream = stream();
        for (int i = 0; i < Searches.COUNT_MAX; i++) {
            stream.releaseWhenStalled(searches.tryAcquire());
        }
        var out =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() throws IOException {
                        stream.stalled();
                    }
                };

        stream.start(out).join();

        assertThat(out.toString(StandardCharsets.UTF_8).strip()).hasLineCount(2);
        assertThat(searches.tryAcquire()).isNotNull();
        assertThat(searches.tryAcquire()).isNull();
    }

    private SearchStream stream() {

        var services =
                new SearchStream.Services(
                        searches, memory, new OpenStreams(), cluster::image, Clock.system());
        var plan =
                new SearchPlan(
                        new ResumeToken(Map.of(ORDERS, 1L)).in(cluster.image()),
                        Map.of(ORDERS, 3L),
                        new RecordFilter(List.of()),
                        Long.MAX_VALUE,
                        Long.MAX_VALUE,
                        Isolation.COMMITTED,
                        Map.of());
        var right = new ReadPermission(CallerAccess.unlimited(), List.of("orders"), null);
        return new SearchStream(
                services,
                right,
                plan,
                Encoding.auto(Framing.LINE),
                null,
                new Spool(IndexSpace.onHeap(1 << 20)));
    }

    private void createTopic(int records) {
        cluster.addTopic("orders", 1);
        for (int i = 0; i < records; i++) {
            var writer = new BatchWriter(Compression.NONE, 10_000);
            writer.append(1000, null, new byte[] {'1'}, List.of());
            cluster.produce(ORDERS, writer.build(), ProduceAcks.ALL, 1000).join();
        }
    }
}
