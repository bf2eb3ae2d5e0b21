package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.lag.FirstUnread.Found;
import io.taffrail.gateway.lag.FirstUnread.Key;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Some timestamps of each block that was read from object storage, so that a group which moves
 * slowly through a block does not cause a download in every round. Thread-safe.
 */
final class DownloadedTimes {
    /** An estimate is too old by at most this fraction of the time that its block covers. */
    private static final int STEPS = 32;

    private static final int BLOCKS_MAX = 4_000;

    /**
     * @param samples pairs of an offset and its timestamp
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record Block(long lastOffset, long[] samples) {}

    private final TreeMap<Key, Block> blocks =
            new TreeMap<>(
                    Comparator.comparing(Key::topicId)
                            .thenComparingInt(Key::partition)
                            .thenComparingLong(Key::offset));
    private final Deque<Key> oldestFirst = new ArrayDeque<>();

    void add(Key partition, Read.Records records) {
        var times = new LongSummaryStatistics();
        try {
            records.forEach(record -> {
                times.accept(record.timestamp());
                return true;
            });
            if (times.getCount() == 0 || times.getMin() < 0) {
                return;
            }
            var sampler = new Sampler((times.getMax() - times.getMin()) / STEPS);
            records.forEach(sampler);
            store(
                    new Key(partition.topicId(), partition.partition(), sampler.firstOffset),
                    new Block(sampler.lastOffset, sampler.samples.build().toArray()));
        } catch (CorruptBatchException e) {
            // Nothing is known of these records.
        }
    }

    /** Takes each record that is more than a step newer than the previous sample. */
    private static final class Sampler implements Read.Visitor {
        final LongStream.Builder samples = LongStream.builder();
        final long stepMs;
        long firstOffset = -1;
        long lastOffset;
        long sampledMs;

        Sampler(long stepMs) {
            this.stepMs = stepMs;
        }

        @Override
        public boolean visit(BatchReader record) {
            if (firstOffset < 0 || record.timestamp() - sampledMs > stepMs) {
                sampledMs = record.timestamp();
                samples.add(record.offset()).add(sampledMs);
            }
            firstOffset = firstOffset < 0 ? record.offset() : firstOffset;
            lastOffset = record.offset();
            return true;
        }
    }

    private synchronized void store(Key first, Block block) {
        if (blocks.put(first, block) == null) {
            oldestFirst.add(first);
        }
        if (oldestFirst.size() > BLOCKS_MAX) {
            blocks.remove(oldestFirst.remove());
        }
    }

    /** Null unless a known block has records before and after the offset. */
    synchronized @Nullable Found estimate(Key at) {
        Map.Entry<Key, Block> floor = blocks.floorEntry(at);
        if (floor == null
                || !floor.getKey().topicId().equals(at.topicId())
                || floor.getKey().partition() != at.partition()
                || floor.getValue().lastOffset < at.offset()) {
            return null;
        }
        long[] samples = floor.getValue().samples;
        int index = 0;
        while (index + 2 < samples.length && samples[index + 2] <= at.offset()) {
            index += 2;
        }
        return new Found(at.offset(), true, samples[index + 1]);
    }
}
