package io.taffrail.gateway.schedule;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.ScheduledRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the partitions of due records, and holds back those whose partition is unavailable, so
 * that they delay no others. Deterministic, without I/O.
 */
final class TargetPartitions {

    /** For a failure that the metadata does not show, such as a full disk. */
    private static final Backoff PAUSES = new Backoff(50, 5_000);

    private final String topic;
    private final Predicate<TopicPartition> isUnwritable;
    private final Map<Integer, Pause> pauses = new HashMap<>();

    /** Later records must not overtake the held ones, so these stay closed until those return. */
    private final Set<Integer> holding = new TreeSet<>();

    private int turn;

    private record Pause(int failures, long untilMs, String why) {}

    TargetPartitions(String topic, Predicate<TopicPartition> isUnwritable) {
        this.topic = topic;
        this.isUnwritable = isUnwritable;
    }

    /** The partition for the records of one transaction that have no key. */
    int nextForKeyless(int count, long nowMs) {
        for (int i = 0; i < count; i++) {
            turn = (turn + 1) % count;
            if (!holding.contains(turn) && isAvailable(turn, nowMs)) {
                break;
            }
        }
        return turn;
    }

    static int of(ScheduledRecord record, int count, int forKeyless) {
        byte[] key = record.key();
        return record.partition() >= 0
                ? record.partition()
                : key == null ? forKeyless : Murmur2.partition(key, count);
    }

    /** Whether a record for the partition must be held. */
    boolean holds(int partition, long nowMs) {
        if (!isAvailable(partition, nowMs)) {
            holding.add(partition);
        }
        return holding.contains(partition);
    }

    private boolean isAvailable(int partition, long nowMs) {
        Pause pause = pauses.get(partition);
        return (pause == null || nowMs >= pause.untilMs())
                && !isUnwritable.test(new TopicPartition(topic, partition));
    }

    /** Returns true if a partition is available again. All held records must then wait again. */
    boolean reopen(long nowMs) {
        boolean isAny = holding.stream().anyMatch(partition -> isAvailable(partition, nowMs));
        if (isAny) {
            holding.clear();
        }
        return isAny;
    }

    boolean isHolding() {
        return !holding.isEmpty();
    }

    void onFailure(int partition, String why, long nowMs) {
        int failures = pauses.get(partition) instanceof Pause last ? last.failures() + 1 : 1;
        pauses.put(partition, new Pause(failures, nowMs + PAUSES.delayMs(failures), why));
    }

    void onWritten(int partition) {
        pauses.remove(partition);
    }

    /** Why a record is held. */
    String reason(ScheduledRecord record, int count) {
        int partition = of(record, count, turn % count);
        return pauses.get(partition) instanceof Pause pause
                ? pause.why()
                : "partition %s has no leader or too few in-sync replicas: start its brokers"
                        .formatted(new TopicPartition(topic, partition));
    }
}
