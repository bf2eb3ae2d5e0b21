package io.taffrail.gateway.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.MemoryCluster;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tables over logs in memory, without a door. */
class TablesTest {

    private static final TopicPartition FIRST = new TopicPartition("prices", 0);
    private static final TopicPartition SECOND = new TopicPartition("prices", 1);
    private static final long ENOUGH_BYTES = 1 << 20;

    private final MemoryCluster cluster = new MemoryCluster();
    private final SharedFetches fetches =
            new SharedFetches(cluster, new FeedLimits(1_000, 1_000, 100_000));
    private Tables tables = tables(ENOUGH_BYTES);

    private Tables tables(long bytesMax) {
        return new Tables(
                cluster, fetches, topic -> !topic.equals("events"), bytesMax, Clock.system());
    }

    @AfterEach
    void stop() {
        tables.close();
        await().until(() -> fetches.size() == 0);
        cluster.close();
    }

    @Test
    void aTableHasWhatWasWrittenBeforeItWasAskedFor() {
        cluster.addTopic("prices", 2);
        for (int i = 0; i < 50; i++) {
            write(FIRST, "k" + i % 7, "v");
            write(SECOND, "other", "v");
            assertThat(latest(FIRST, "k" + i % 7)).isEqualTo(i);
            assertThat(latest(SECOND, "other")).isEqualTo(i);
        }
        write(FIRST, "k1", null);
        assertThat(latest(FIRST, "k1")).isEqualTo(TablePart.NONE);
        assertThat(latest(FIRST, "never")).isEqualTo(TablePart.NONE);
    }

    @Test
    void compactionAndEmptyOffsetsChangeNothing() {
        cluster.addTopic("prices", 2);
        write(FIRST, "a", "1");
        write(FIRST, "b", "1");
        write(FIRST, "a", "2");
        write(FIRST, "gone", null);
        cluster.compact(FIRST);
        cluster.compactAway(FIRST, 3);

        assertThat(latest(FIRST, "a")).isEqualTo(2);
        assertThat(latest(FIRST, "b")).isEqualTo(1);
        assertThat(open(FIRST).endOffset()).isEqualTo(4);
    }

    @Test
    void aTopicThatIsMadeAnewHasANewTable() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        cluster.deleteTopic("prices").join();
        cluster.addTopic("prices", 1);
        assertThat(latest(FIRST, "a")).isEqualTo(TablePart.NONE);
    }

    @Test
    void aTopicWithTooManyKeysIsRefusedWithTheirNumberAndTheBound() {
        tables = tables(2_000);
        cluster.addTopic("prices", 1);
        for (int i = 0; i < 100; i++) {
            write(FIRST, "k" + i, "v");
        }
        assertThat(refusal("prices"))
                .containsPattern("more than \\d+ keys")
                .contains("2000 bytes", "TAFFRAIL_HEAP");
        assertThat(tables.takenBytes()).isZero();
    }

    @Test
    void aTableThatIsNotReadInTimeSaysHowFarItIs() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        cluster.holdFetches();
        tables =
                new Tables(
                        cluster,
                        fetches,
                        _ -> true,
                        IndexSpace.onHeap(ENOUGH_BYTES),
                        Clock.system(),
                        500);
        assertThat(refusal("prices")).contains("0 of 1 offsets", "try again");
        cluster.releaseFetches();
    }

    @Test
    void aTopicThatIsNotCompactedIsRefusedWithTheSetting() {
        cluster.addTopic("events", 1);
        assertThat(refusal("events")).contains("cleanup.policy=compact");
    }

    @Test
    void whatIsNotUsedGoes() {
        cluster.addTopic("prices", 1);
        write(FIRST, "a", "1");
        assertThat(latest(FIRST, "a")).isZero();
        assertThat(tables.takenBytes()).isPositive();
        for (int second = 0; second < 302; second++) {
            tables.tick();
        }
        assertThat(tables.takenBytes()).isZero();
        await().until(() -> fetches.size() == 0);
        assertThat(latest(FIRST, "a")).isZero();
    }

    private String refusal(String topic) {
        var answer = tables.open(List.of(new TopicPartition(topic, 0)));
        assertThat(answer).isInstanceOf(Answer.Refused.class);
        Rejected rejected = ((Answer.Refused<?>) answer).rejected();
        return rejected.message();
    }

    private long latest(TopicPartition partition, String key) {
        return open(partition).latestOffset(ByteBuffer.wrap(utf8(key)));
    }

    private TablePart open(TopicPartition partition) {
        var answer = tables.open(List.of(partition));
        assertThat(answer).isInstanceOf(Answer.Given.class);
        return ((Answer.Given<Map<TopicPartition, TablePart>>) answer).value().get(partition);
    }

    private void write(TopicPartition partition, String key, @Nullable String value) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        writer.append(1_000, utf8(key), value == null ? null : utf8(value), List.of());
        cluster.produce(partition, writer.build(), Acks.ALL, 1_000).join();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
