package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchReader;
import java.util.ArrayList;
import java.util.List;

/**
 * The invalid records of one batch. All are listed, so that a client can resend the others. Only
 * the first are described, because a small compressed batch can hold millions.
 */
final class RecordErrors {

    private static final int DESCRIBED_MAX = 100;
    private static final int SUMMARIZED_MAX = 3;

    /** A producer learns of additional invalid records when it resends the rest. */
    private static final int NAMED_MAX = 100_000;

    private final List<RecordFault> named = new ArrayList<>();
    private int count;
    private boolean hasTimestampFault;
    private boolean isFinal;

    void addKeyless(int index) {
        isFinal = true;
        add(index, "has no key, which a compacted topic requires");
    }

    void addTooLarge(int index, int bytes, int bytesMax) {
        isFinal = true;
        add(
                index,
                named.size() < DESCRIBED_MAX
                        ? "decompresses to %d bytes, which exceeds max.decompressed.message.bytes %d: increase it on the topic, or send smaller records"
                                .formatted(bytes, bytesMax)
                        : "");
    }

    void addTimestamp(int index, long timestamp, long oldest, long newest) {
        hasTimestampFault = true;
        isFinal = true;
        boolean isDescribed = named.size() < DESCRIBED_MAX;
        add(
                index,
                isDescribed
                        ? ("has timestamp %d, which is outside the range %d to %d: see message.timestamp.before.max.ms"
                                        + " and message.timestamp.after.max.ms")
                                .formatted(timestamp, oldest, newest)
                        : "");
    }

    /**
     * @param verdict the check's result for the reader's current record
     */
    void addViolation(int index, RecordCheck check, Verdict verdict, BatchReader record) {
        isFinal |= verdict == Verdict.VIOLATION;
        add(index, named.size() < DESCRIBED_MAX ? check.violation(record) : "");
    }

    /** Whether all invalid records only refer to something that is unknown here but may exist. */
    boolean isRetriable() {
        return !isFinal;
    }

    private void add(int index, String what) {
        count++;
        if (named.size() < DESCRIBED_MAX) {
            named.add(new RecordFault(index, "record " + index + " " + what));
        } else if (named.size() < NAMED_MAX) {
            named.add(new RecordFault(index, null));
        }
    }

    List<RecordFault> named() {
        return List.copyOf(named);
    }

    /**
     * One error for the whole batch. Kafka's clients expect INVALID_TIMESTAMP if any timestamp is
     * invalid.
     */
    Rejection rejected() {
        var message = new StringBuilder();
        if (count > 1) {
            message.append(count).append(" records are invalid, so the batch was rejected: ");
        }
        for (int i = 0; i < Math.min(SUMMARIZED_MAX, named.size()); i++) {
            message.append(i == 0 ? "" : "; ").append(named.get(i).message());
        }
        message.append(count > SUMMARIZED_MAX ? "; …" : "");
        return new Rejection(
                hasTimestampFault ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_RECORD,
                message.toString());
    }
}
