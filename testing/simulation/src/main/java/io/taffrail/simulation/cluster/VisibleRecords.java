package io.taffrail.simulation.cluster;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The records of one partition that readers may have seen. A record that was visible at an offset
 * must stay there. Leaders add records, and everything that is visible later is compared with them.
 */
final class VisibleRecords {

    private final int partition;
    private long[] values = new long[64];
    private int[] epochs = new int[64];
    private int size;
    private final Map<Integer, Integer> lastNumbers = new HashMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Map<Integer, Long> highWatermarksByEpoch = new HashMap<>();

    VisibleRecords(int partition) {
        this.partition = partition;
    }

    /** The offset after the last visible record. */
    int size() {
        return size;
    }

    /** The latest epoch whose leader has been seen, or -1. */
    int lastLeaderEpoch() {
        return leaders.keySet().stream().max(Integer::compare).orElse(-1);
    }

    long value(long offset) {
        return values[(int) offset];
    }

    /** Adds a record that a leader has made visible for the first time. */
    void add(long value, int epoch) {
        if (size == values.length) {
            values = Arrays.copyOf(values, size * 2);
            epochs = Arrays.copyOf(epochs, size * 2);
        }
        values[size] = value;
        epochs[size] = epoch;
        size++;
        int producer = Values.producer(value);
        int before = lastNumbers.getOrDefault(producer, -1);
        int number = Values.number(value);
        boolean isNext = Values.isIdempotent(value) ? number == before + 1 : number > before;
        if (!isNext) {
            throw new Violation(
                    "partition %d shows record %d of producer %d at offset %d, after its record %d",
                    partition, number, producer, size - 1, before);
        }
        lastNumbers.put(producer, number);
    }

    /** Checks a replica's record against the record that was visible at that offset. */
    void compare(int broker, long offset, long value, int epoch) {
        int at = (int) offset;
        if (values[at] != value || epochs[at] != epoch) {
            throw new Violation(
                    "partition %d at offset %d has %s of epoch %d on broker %d, and was shown with %s of epoch %d",
                    partition,
                    offset,
                    Values.describe(value),
                    epoch,
                    broker,
                    Values.describe(values[at]),
                    epochs[at]);
        }
    }

    /** Records and checks the high watermark of the leader of an epoch. */
    void observeLeader(int broker, int epoch, long highWatermark, boolean isSettled) {
        Integer known = leaders.putIfAbsent(epoch, broker);
        if (known != null && known != broker) {
            throw new Violation(
                    "brokers %d and %d both lead partition %d in epoch %d",
                    known, broker, partition, epoch);
        }
        highWatermarksByEpoch.merge(epoch, highWatermark, Math::max);
        if (isSettled) {
            highWatermarksByEpoch.forEach((other, shown) -> {
                if (other <= epoch && shown > highWatermark) {
                    throw new Violation(
                            "the high watermark of partition %d goes back from %d in epoch %d to %d in epoch %d",
                            partition, shown, other, highWatermark, epoch);
                }
            });
        }
    }
}
