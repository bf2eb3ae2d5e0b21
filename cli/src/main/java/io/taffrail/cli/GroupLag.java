package io.taffrail.cli;

import io.taffrail.cli.command.ExplainingConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Computes a group's lag in records and in time. The time lag is the age of the first unread
 * record.
 */
final class GroupLag {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final long READ_MS_MAX = 5_000;

    private GroupLag() {}

    /**
     * The lag of a group in one partition.
     *
     * @param committed null without a commit; the count then covers the whole log, and the age is
     *     unknown
     * @param nextOffset the log has no unread record before this offset
     * @param ageMs the age of the first unread record; 0 if there is none, -1 if it is unknown
     */
    record Lag(@Nullable Long committed, long nextOffset, long endOffset, long ageMs) {
        Lag {
            ageMs = nextOffset >= endOffset ? 0 : ageMs;
        }

        long records() {
            return Math.max(0, endOffset - nextOffset);
        }

        Lag startingAt(long offset, long newAgeMs) {
            return new Lag(committed, offset, endOffset, newAgeMs);
        }
    }

    /** Returns the lags sorted by topic and partition. */
    static Map<TopicPartition, Lag> of(
            Admin admin,
            Properties connection,
            Map<TopicPartition, OffsetAndMetadata> committed,
            Set<TopicPartition> assigned,
            long nowMs)
            throws ExecutionException, InterruptedException {
        Set<TopicPartition> all = new HashSet<>(committed.keySet());
        all.addAll(assigned);
        Map<TopicPartition, Long> starts = offsets(admin, all, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = readableEnds(admin, all);
        var lags = new TreeMap<TopicPartition, Lag>(GroupLag::compare);
        for (TopicPartition partition : all) {
            OffsetAndMetadata at = committed.get(partition);
            long next = Math.max(starts.getOrDefault(partition, 0L), at == null ? 0 : at.offset());
            lags.put(
                    partition,
                    new Lag(
                            at == null ? null : at.offset(),
                            next,
                            ends.getOrDefault(partition, 0L),
                            -1));
        }
        findFirstUnread(connection, lags, nowMs);
        return lags;
    }

    static int compare(TopicPartition one, TopicPartition other) {
        int byTopic = one.topic().compareTo(other.topic());
        return byTopic != 0 ? byTopic : Integer.compare(one.partition(), other.partition());
    }

    static Map<TopicPartition, Long> offsets(
            Admin admin, Set<TopicPartition> partitions, OffsetSpec spec)
            throws ExecutionException, InterruptedException {
        return offsets(admin, partitions, spec, new ListOffsetsOptions());
    }

    /** Records behind an open transaction cannot be read yet, and do not count as lag. */
    static Map<TopicPartition, Long> readableEnds(Admin admin, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        return offsets(
                admin,
                partitions,
                OffsetSpec.latest(),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
    }

    private static Map<TopicPartition, Long> offsets(
            Admin admin,
            Set<TopicPartition> partitions,
            OffsetSpec spec,
            ListOffsetsOptions options)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, spec));
        Map<TopicPartition, Long> found = new HashMap<>();
        for (Map.Entry<TopicPartition, ListOffsetsResultInfo> each :
                admin.listOffsets(request, options).all().get().entrySet()) {
            found.put(each.getKey(), each.getValue().offset());
        }
        return found;
    }

    /** Advances each lag to its first record, past transaction markers and other gaps. */
    private static void findFirstUnread(
            Properties connection, Map<TopicPartition, Lag> lags, long nowMs) {
        Map<TopicPartition, Lag> behind = new HashMap<>(lags);
        behind.values().removeIf(lag -> lag.committed() == null || lag.records() == 0);
        if (behind.isEmpty()) {
            return;
        }
        Properties properties = new Properties();
        properties.putAll(connection);
        properties.put("enable.auto.commit", false);
        properties.put("max.partition.fetch.bytes", 1);
        properties.put("auto.offset.reset", "earliest");
        properties.put("isolation.level", "read_committed");
        try (var consumer =
                new KafkaConsumer<>(
                        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(behind.keySet());
            behind.forEach((partition, lag) -> consumer.seek(partition, lag.nextOffset()));
            long deadlineNs = System.nanoTime() + READ_MS_MAX * 1_000_000;
            while (!behind.isEmpty() && System.nanoTime() - deadlineNs < 0) {
                var polled = poll(consumer, behind.keySet());
                Map.copyOf(behind)
                        .forEach((partition, lag) -> {
                            var records = polled.records(partition);
                            OffsetAndMetadata next = polled.nextOffsets().get(partition);
                            if (!records.isEmpty()) {
                                var first = records.getFirst();
                                long ageMs =
                                        first.timestamp() < 0
                                                ? -1
                                                : Math.max(0, nowMs - first.timestamp());
                                lags.put(partition, lag.startingAt(first.offset(), ageMs));
                            } else if (next != null && next.offset() >= lag.endOffset()) {
                                lags.put(partition, lag.startingAt(next.offset(), 0));
                            } else {
                                return;
                            }
                            behind.remove(partition);
                            consumer.pause(Set.of(partition));
                        });
            }
        }
    }

    /** Removes a partition whose next records are unreadable, so that its age stays unknown. */
    private static ConsumerRecords<byte[], byte[]> poll(
            KafkaConsumer<byte[], byte[]> consumer, Set<TopicPartition> behind) {
        try {
            return consumer.poll(POLL);
        } catch (KafkaException e) {
            List<TopicPartition> unreadable =
                    consumer.assignment().stream()
                            .filter(each -> ExplainingConsumer.isUnreadable(e, each))
                            .toList();
            if (unreadable.isEmpty()) {
                throw e;
            }
            unreadable.forEach(behind::remove);
            consumer.pause(unreadable);
            return ConsumerRecords.empty();
        }
    }
}
