package io.taffrail.cli.sql;

import io.taffrail.cli.command.CommandFailure;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Computes the engine's memory limit: the limit of the process, minus the heap, which holds the
 * records being read, and minus the memory that the engine does not track.
 */
public final class MemoryShare {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([kmg])i?b?");
    private static final long MB = 1 << 20;
    private static final long UNCOUNTED_BYTES = 128 * MB;
    private static final long ENGINE_BYTES_MIN = 128 * MB;

    /**
     * By default a query gets a quarter of the machine's memory, because other work runs there too.
     */
    private static final int MACHINE_MEMORY_DIVISOR = 4;

    private MemoryShare() {}

    /**
     * @param given such as 2g, or null for a quarter of the machine's memory
     * @param heapBytes the maximum heap size
     */
    public static long engineBytes(@Nullable String given, long machineBytes, long heapBytes) {
        long needed = heapBytes + UNCOUNTED_BYTES + ENGINE_BYTES_MIN;
        long all =
                given == null
                        ? Math.max(needed, machineBytes / MACHINE_MEMORY_DIVISOR)
                        : bytes(given);
        if (all < needed) {
            throw new CommandFailure(
                    "--memory %s is too low. A query requires at least %dm."
                            .formatted(given, (needed + MB - 1) / MB));
        }
        return all - heapBytes - UNCOUNTED_BYTES;
    }

    /** The memory limit of the process for the given engine limit. */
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
