package io.taffrail.broker.storage;

import java.nio.file.Path;
import java.util.List;

/** The names of a partition directory's files: an offset in 20 digits, and what it is. */
public final class LogFiles {

    public static final String LOG = ".log";
    public static final String OFFSET_INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String ABORTED_INDEX = ".txnindex";
    public static final String SNAPSHOT = ".snapshot";
    public static final String DELETED = ".deleted";
    public static final String TEMPORARY = ".tmp";
    public static final String LEADER_EPOCHS = "leader-epoch-checkpoint";
    public static final String PARTITION_METADATA = "partition.metadata";

    /** What one segment is made of. */
    public static final List<String> OF_SEGMENT =
            List.of(LOG, OFFSET_INDEX, TIME_INDEX, ABORTED_INDEX);

    /** A log file that takes the place of all segments in a range of offsets. */
    public static final String COVERING = ".compacted";

    private static final int DIGITS = 20;

    private LogFiles() {}

    public static Path path(Path directory, long offset, String suffix) {
        return directory.resolve(digits(offset) + suffix);
    }

    private static String digits(long offset) {
        String digits = Long.toString(offset);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** The name of a log file that covers the offsets from one up to another, which is excluded. */
    public static String covering(long fromOffset, long toOffset) {
        return digits(fromOffset) + "-" + digits(toOffset) + COVERING;
    }

    public static long coveredFrom(String covering) {
        return Long.parseLong(covering, 0, DIGITS, 10);
    }

    public static long coveredTo(String covering) {
        return Long.parseLong(covering, DIGITS + 1, 2 * DIGITS + 1, 10);
    }

    /** The offset in a name of that kind, or -1 when the name is something else. */
    public static long offsetOf(String name, String suffix) {
        if (name.length() != DIGITS + suffix.length() || !name.endsWith(suffix)) {
            return -1;
        }
        try {
            return Long.parseUnsignedLong(name, 0, DIGITS, 10);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
