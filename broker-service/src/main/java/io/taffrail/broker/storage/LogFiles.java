package io.taffrail.broker.storage;

import java.nio.file.Path;
import java.util.List;

/** The file names in a partition directory: a 20-digit offset and a suffix for the file type. */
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

    /** The suffixes of one segment's files. */
    public static final List<String> OF_SEGMENT =
            List.of(LOG, OFFSET_INDEX, TIME_INDEX, ABORTED_INDEX);

    /** A log file that replaces all segments in an offset range. */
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

    /** The name of a log file that covers an offset range; the end is exclusive. */
    public static String covering(long fromOffset, long toOffset) {
        return digits(fromOffset) + "-" + digits(toOffset) + COVERING;
    }

    public static long coveredFrom(String covering) {
        return Long.parseLong(covering, 0, DIGITS, 10);
    }

    public static long coveredTo(String covering) {
        return Long.parseLong(covering, DIGITS + 1, 2 * DIGITS + 1, 10);
    }

    /** The offset in a file name with that suffix, or -1 if the name does not match. */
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
