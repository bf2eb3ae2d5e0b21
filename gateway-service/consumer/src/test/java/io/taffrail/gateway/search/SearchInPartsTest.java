package io.taffrail.gateway.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches that end early and resume at their returned position. */
class SearchInPartsTest {

    private static final int ROUNDS = 150;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final MemoryCluster cluster = new MemoryCluster();
    private final MemoryBudget memory = new MemoryBudget(64 << 20, 1024, 100, 0);
    private final Searches searches = new Searches(new MoodyReader(), KnownSchemas.NONE, memory);

    /** Returns fetches of random size, and rejects some. */
    private final class MoodyReader implements PartitionReader {

        @Override
        public CompletableFuture<CallResult<Fetched>> fetch(
                TopicPartition partition,
                long offset,
                int maxBytes,
                int maxWaitMs,
                Isolation isolation) {
            if (random.nextInt(50) == 0) {
                cluster.rejectNextFetches(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            }
            return cluster.fetch(
                    partition, offset, 1 + random.nextInt(2_000), maxWaitMs, isolation);
        }

        @Override
        public CompletableFuture<CallResult<Long>> offset(
                TopicPartition partition, long timestampMs, Isolation isolation) {
            return cluster.offset(partition, timestampMs, isolation);
        }
    }

    /** Accepts only a few records at a time. */
    private final class Found implements MatchSink {
        final Map<TopicPartition, List<Long>> offsets = new HashMap<>();
        private List<Long> ofPartition = List.of();

        @Override
        public void begin(TopicPartition partition, Map<TopicPartition, Long> positions) {
            ofPartition = offsets.computeIfAbsent(partition, _ -> new ArrayList<>());
        }

        @Override
        public boolean add(BatchReader record) {
            ofPartition.add(record.offset());
            return random.nextInt(4) > 0;
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Tag("slow")
    void noRecordIsMissedOrFoundTwiceHoweverOftenASearchEnds() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Map<TopicPartition, List<PlainRecord>> records = fill("t" + round);
            String expression = PlainRecord.expression(random);
            Map<TopicPartition, Long> ends = new HashMap<>();
            Map<TopicPartition, Long> starts = new HashMap<>();
            Map<TopicPartition, List<Long>> expected = new HashMap<>();
            records.forEach((partition, all) -> {
                long end = cluster.endOffset(partition);
                long start = random.nextInt((int) end + 1);
                long stop = start + random.nextInt((int) (end - start) + 1);
                starts.put(partition, start);
                ends.put(partition, stop);
                List<Long> matching =
                        all.stream()
                                .filter(record -> record.matches(expression))
                                .map(PlainRecord::offset)
                                .filter(offset -> offset >= start && offset < stop)
                                .toList();
                if (!matching.isEmpty()) {
                    expected.put(partition, matching);
                }
            });
            assertThat(search(starts, ends, expression))
                    .as("seed %d, round %d: %s in %s", seed, round, expression, records)
                    .isEqualTo(expected);
        }
        assertThat(memory.takenBytes()).isZero();
    }

    private Map<TopicPartition, List<Long>> search(
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends, String expression)
            throws InterruptedException {
        RecordFilter filter = RecordFilter.parse(List.of(expression));
        var found = new Found();
        Map<TopicPartition, Long> from = starts;
        while (!from.equals(ends)) {
            long limit = 1 + random.nextInt(10);
            long bytesMax = 1 + random.nextInt(10_000);
            try (Search search =
                    searches.begin(new SearchPlan(from, ends, filter, limit, bytesMax))) {
                while (!search.isEnded()) {
                    assertThat(search.step(found)).isNull();
                    if (random.nextInt(10) == 0) {
                        search.releaseMemory();
                    }
                }
                from = search.progress().next().nextOffsets();
            }
        }
        return found.offsets;
    }

    private Map<TopicPartition, List<PlainRecord>> fill(String topic) {
        int partitions = 1 + random.nextInt(4);
        cluster.addTopic(topic, partitions);
        Map<TopicPartition, List<PlainRecord>> records = new HashMap<>();
        for (int i = 0; i < partitions; i++) {
            var partition = new TopicPartition(topic, i);
            List<PlainRecord> all = new ArrayList<>();
            for (int batch = random.nextInt(12); batch > 0; batch--) {
                append(partition, PlainRecord.batch(random, cluster.endOffset(partition), all));
            }
            records.put(partition, all);
        }
        return records;
    }

    private void append(TopicPartition partition, ByteBuffer batch) {
        cluster.produce(partition, batch, ProduceAcks.ALL, 0).join();
    }

    @Test
    void offsetsThatCompactionHasEmptiedAreSearched() throws Exception {
        TopicPartition partition = filled("compacted", 3);
        cluster.omitBatch(partition, cluster.endOffset(partition) - 1);
        cluster.omitBatch(partition, 0);
        var found = new Found();
        try (Search search = begin(partition)) {
            while (!search.isEnded()) {
                assertThat(search.step(found)).isNull();
            }
            assertThat(search.isAtEnd()).isTrue();
        }
        assertThat(found.offsets).hasSize(1);
    }

    @Test
    void aDeletedTopicEndsTheSearchWithTheReason() throws Exception {
        TopicPartition partition = filled("deleted", 1);
        try (Search search = begin(partition)) {
            cluster.deleteTopic("deleted").join();
            Rejection why = null;
            while (why == null) {
                why = search.step(new Found());
            }
            assertThat(why.reason()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(search.progress().next().nextOffsets()).containsEntry(partition, 0L);
        }
    }

    private Search begin(TopicPartition partition) {
        return searches.begin(
                new SearchPlan(
                        Map.of(partition, 0L),
                        Map.of(partition, cluster.endOffset(partition)),
                        new RecordFilter(List.of()),
                        Long.MAX_VALUE,
                        Long.MAX_VALUE));
    }

    private TopicPartition filled(String topic, int batches) {
        cluster.addTopic(topic, 1);
        var partition = new TopicPartition(topic, 0);
        List<PlainRecord> records = new ArrayList<>();
        while (cluster.batches(partition).size() < batches) {
            int before = records.size();
            ByteBuffer batch = PlainRecord.batch(random, cluster.endOffset(partition), records);
            if (records.size() > before) {
                append(partition, batch);
            }
        }
        return partition;
    }
}
