package io.taffrail.cli.sql;

import io.taffrail.cli.command.CommandFailure;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How much memory the engine gets: what the process may take, without the heap, in which the
 * records are that are being read, and without what the engine does not count.
 */
public final class MemoryShare {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([kmg])b?");
    private static final long MB = 1 << 20;
    private static final long UNCOUNTED_BYTES = 128 * MB;
    private static final long ENGINE_BYTES_MIN = 128 * MB;

    /** A statement is not the only thing that a machine does. */
    private static final int OF_MACHINE = 4;

    private MemoryShare() {}

    /**
     * @param given such as 2g, or null for a quarter of the machine's memory
     * @param heapBytes the largest that the heap can get
     */
    public static long engineBytes(@Nullable String given, long machineBytes, long heapBytes) {
        long needed = heapBytes + UNCOUNTED_BYTES + ENGINE_BYTES_MIN;
        long all = given == null ? Math.max(needed, machineBytes / OF_MACHINE) : bytes(given);
        if (all < needed) {
            throw new CommandFailure(
                    "--memory %s is too low. A query requires at least %dm."
                            .formatted(given, (needed + MB - 1) / MB));
        }
        return all - heapBytes - UNCOUNTED_BYTES;
    }

    /** What the process may take with an engine that may take this. */
    public static long allBytes(long engineBytes, long heapBytes) {
        return engineBytes + heapBytes + UNCOUNTED_BYTES;
    }

    private static long bytes(String given) {
        Matcher size = SIZE.matcher(given.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new CommandFailure(
                    "Invalid --memory " + given + ". Use a size such as 2g or 900m.");
        }
        int shift =
                switch (size.group(2)) {
                    case "k" -> 10;
                    case "m" -> 20;
                    default -> 30;
                };
        return Long.parseLong(size.group(1)) << shift;
    }
}
