package io.taffrail.kernel.metadata;

/**
 * The state of a broker's replica of a partition. The controller compares these reports when no
 * replica is known to be complete.
 *
 * @param lastEpoch the newest leader epoch in the log, or -1
 * @param committedEnd records were committed at least up to this offset, whether or not the log
 *     still has them; {@link #UNKNOWN_END} if a missing disk may hold any number of them
 */
public record LogReport(
        Condition condition, int lastEpoch, long startOffset, long endOffset, long committedEnd) {

    public static final long UNKNOWN_END = Long.MAX_VALUE;

    /** The state of a replica. From INTACT to DAMAGED, each is worse than the one before. */
    public enum Condition {
        /** It has every record that it ever had. */
        INTACT,
        /** It acknowledged records without a sync, and then the broker crashed. */
        UNSYNCED,
        /** It is missing, truncated or an older copy, or the metadata is older than it is. */
        INCOMPLETE,
        /** It lacks records before its end, so its end offset is not a reliable measure. */
        DAMAGED,
        /** It cannot be opened, and its offsets are not known. */
        UNAVAILABLE,
        /**
         * It has committed records that the last leader lacks. The first of them is at {@code
         * committedEnd - 1}.
         */
        AHEAD_OF_LEADER
    }

    /** A report without offsets. */
    public static LogReport of(Condition condition) {
        return new LogReport(condition, -1, 0, 0, 0);
    }

    public void write(FieldWriter out) {
        out.u8(
                switch (condition) {
                    case INTACT -> 0;
                    case UNSYNCED -> 1;
                    case INCOMPLETE -> 2;
                    case DAMAGED -> 3;
                    case UNAVAILABLE -> 4;
                    case AHEAD_OF_LEADER -> 5;
                });
        out.number(lastEpoch);
        out.number(startOffset);
        out.number(endOffset);
        out.number(committedEnd);
    }

    public static LogReport read(FieldReader in) {
        int number = in.u8();
        Condition condition =
                switch (number) {
                    case 0 -> Condition.INTACT;
                    case 1 -> Condition.UNSYNCED;
                    case 2 -> Condition.INCOMPLETE;
                    case 3 -> Condition.DAMAGED;
                    case 4 -> Condition.UNAVAILABLE;
                    case 5 -> Condition.AHEAD_OF_LEADER;
                    default -> throw new UnreadableMetadata("unknown replica condition " + number);
                };
        return new LogReport(condition, in.integer(), in.number(), in.number(), in.number());
    }
}
