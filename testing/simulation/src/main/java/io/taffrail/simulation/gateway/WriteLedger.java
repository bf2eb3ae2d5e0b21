package io.taffrail.simulation.gateway;

import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The clients' writes and their responses, checked against the committed records at the end of a
 * run.
 */
final class WriteLedger {

    private final List<Write> writes = new ArrayList<>();
    private long nextValue;

    enum Kind {
        PLAIN,
        INVALID,
        TRANSACTION,
        KEYED
    }

    /** One request. Each of its records has a unique value. */
    static final class Write {
        final Kind kind;
        final List<Long> values;
        private @Nullable RecordPositions acknowledged;

        Write(Kind kind, List<Long> values) {
            this.kind = kind;
            this.values = values;
        }

        void onAcknowledged(RecordPositions positions) {
            if (acknowledged != null
                    && !Arrays.equals(acknowledged.toBytes(), positions.toBytes())) {
                throw new Violation("the retry of %s got other offsets", values);
            }
            acknowledged = positions;
        }
    }

    record Place(int partition, long offset) {}

    Write begin(Kind kind, int records) {
        var write =
                new Write(kind, LongStream.range(nextValue, nextValue + records).boxed().toList());
        nextValue += records;
        writes.add(write);
        return write;
    }

    long acknowledgedCount(Kind kind) {
        return writes.stream()
                .filter(each -> each.kind == kind && each.acknowledged != null)
                .count();
    }

    void check(Map<Place, Long> committed) {
        Map<Long, Place> byValue = new HashMap<>();
        committed.forEach((place, value) -> {
            Place other = byValue.put(value, place);
            if (other != null) {
                throw new Violation("value %d is stored at %s and at %s", value, other, place);
            }
        });
        writes.forEach(write -> check(write, byValue));
    }

    private static void check(Write write, Map<Long, Place> byValue) {
        long stored = write.values.stream().filter(byValue::containsKey).count();
        if (stored > 0 && (write.kind == Kind.INVALID || stored < write.values.size())) {
            throw new Violation(
                    "%d records of the %s write %s are stored", stored, write.kind, write.values);
        }
        RecordPositions acknowledged = write.acknowledged;
        for (int i = 0; acknowledged != null && i < write.values.size(); i++) {
            var place = new Place(acknowledged.partition(i), acknowledged.offset(i));
            long value = write.values.get(i);
            if (!place.equals(byValue.get(value))) {
                throw new Violation(
                        "value %d of a %s write was acknowledged at %s, and is at %s",
                        value, write.kind, place, String.valueOf(byValue.get(value)));
            }
        }
    }
}
