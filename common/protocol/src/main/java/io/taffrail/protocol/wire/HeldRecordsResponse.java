package io.taffrail.protocol.wire;

import java.util.List;
import java.util.UUID;

/** What each group held at the last retention check, in the partitions that a broker leads. */
public record HeldRecordsResponse(List<Held> held) implements FieldMessage {

    /** What decides the first held record. The position of a constant is its code on the wire. */
    public enum Cause {
        POSITION,
        DEAD_LETTER,
        NO_POSITION,
        UNKNOWN
    }

    /**
     * The sum over some partitions of a topic.
     *
     * @param offsets those that are older than {@code retention.ms}
     * @param bytes their estimated size on one replica
     */
    public record Held(
            UUID topicId, String group, Cause cause, int partitions, long offsets, long bytes) {

        /** The sum has the cause that needs the most attention. */
        public Held plus(Held other) {
            return new Held(
                    topicId,
                    group,
                    cause.compareTo(other.cause) >= 0 ? cause : other.cause,
                    partitions + other.partitions,
                    offsets + other.offsets,
                    bytes + other.bytes);
        }
    }
}
