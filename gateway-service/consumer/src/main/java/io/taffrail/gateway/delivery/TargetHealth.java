package io.taffrail.gateway.delivery;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about a target's failures.
 *
 * @param failure null unless several requests in a row have failed, and none has succeeded since
 * @param missed the records that were finished while it was disabled, until they are rewound
 * @param backlog where it has failed, or null. If its key has moved, the records there come first
 * @param encodings the hashes of the stored keys that it has met, other than the key's text
 */
public record TargetHealth(
        @Nullable Failure failure,
        boolean isDisabled,
        @Nullable Missed missed,
        @Nullable KeyPlace backlog,
        List<Long> encodings) {

    private static final int ENCODINGS_MAX = 100;

    public static final TargetHealth GOOD = new TargetHealth(null, false, null, null, List.of());

    public TargetHealth {
        encodings = List.copyOf(encodings);
    }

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
     * @param record null if the next attempt starts over, because something was changed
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
        return new TargetHealth(next, isDisabled, missed, backlog, encodings);
    }

    TargetHealth withBacklogIn(@Nullable KeyPlace place) {
        return new TargetHealth(failure, isDisabled, missed, place, encodings);
    }

    /** A rewind must name every encoding of the key. */
    TargetHealth withEncoding(long keyHash) {
        List<Long> latest =
                Stream.concat(Stream.of(keyHash), encodings.stream())
                        .distinct()
                        .limit(ENCODINGS_MAX)
                        .toList();
        return new TargetHealth(failure, isDisabled, missed, backlog, latest);
    }

    TargetHealth disabled() {
        return new TargetHealth(failure, true, missed, backlog, encodings);
    }

    /** It stays failing until a request succeeds, but its delays and its deadline start over. */
    public TargetHealth restarted() {
        return failure == null ? this : with(new Failure(null, failure.sinceMs, failure.problem));
    }

    public TargetHealth enabled() {
        return isDisabled
                ? new TargetHealth(failure, false, missed, backlog, encodings).restarted()
                : this;
    }

    public TargetHealth withoutMissed() {
        return new TargetHealth(failure, isDisabled, null, backlog, encodings);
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
                failure, isDisabled, new Missed(topicId, offsets), backlog, encodings);
    }
}
