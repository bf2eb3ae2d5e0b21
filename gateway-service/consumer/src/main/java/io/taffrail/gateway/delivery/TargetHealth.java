package io.taffrail.gateway.delivery;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about a target's failures.
 *
 * @param failure null unless several requests in a row have failed, and none has succeeded since
 * @param missed the records that were finished while it was disabled, until they are rewound
 * @param backlogPartition where it first failed, or {@link #NO_PARTITION}. If added partitions have
 *     moved its key, the records there come first
 */
public record TargetHealth(
        @Nullable Failure failure,
        boolean isDisabled,
        @Nullable Missed missed,
        int backlogPartition) {

    public static final int NO_PARTITION = -1;
    public static final TargetHealth GOOD = new TargetHealth(null, false, null, NO_PARTITION);

    public enum State {
        ACTIVE,
        FAILING,
        DISABLED;

        /** The name in responses. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param record null if the next attempt starts anew, because something was changed
     * @param sinceMs when the record first failed
     */
    public record Failure(@Nullable WebhookRecordId record, long sinceMs, String problem) {}

    /**
     * @param offsets the first in each partition
     */
    public record Missed(UUID topicId, Map<Integer, Long> offsets) {

        public Missed {
            offsets = Map.copyOf(offsets);
        }
    }

    public State state() {
        return isDisabled ? State.DISABLED : failure != null ? State.FAILING : State.ACTIVE;
    }

    TargetHealth with(@Nullable Failure next) {
        return new TargetHealth(next, isDisabled, missed, backlogPartition);
    }

    TargetHealth withBacklogIn(int partition) {
        return new TargetHealth(failure, isDisabled, missed, partition);
    }

    TargetHealth disabled() {
        return new TargetHealth(failure, true, missed, backlogPartition);
    }

    /** It stays failing until a request succeeds, but its delays and its deadline start anew. */
    public TargetHealth restarted() {
        return failure == null ? this : with(new Failure(null, failure.sinceMs, failure.problem));
    }

    public TargetHealth enabled() {
        return isDisabled
                ? new TargetHealth(failure, false, missed, backlogPartition).restarted()
                : this;
    }

    public TargetHealth withoutMissed() {
        return new TargetHealth(failure, isDisabled, null, backlogPartition);
    }

    /** Whether enabling the target would send the record. */
    boolean remembers(UUID topicId, WebhookRecordId record) {
        return missed != null
                && missed.topicId.equals(topicId)
                && missed.offsets.getOrDefault(record.partition(), Long.MAX_VALUE)
                        <= record.offset();
    }

    /**
     * @param isSameTopic false if the offsets so far are those of a deleted topic
     */
    TargetHealth remembering(UUID topicId, boolean isSameTopic, WebhookRecordId record) {
        Map<Integer, Long> offsets =
                new HashMap<>(missed != null && isSameTopic ? missed.offsets : Map.of());
        offsets.merge(record.partition(), record.offset(), Math::min);
        return new TargetHealth(
                failure, isDisabled, new Missed(topicId, offsets), backlogPartition);
    }
}
