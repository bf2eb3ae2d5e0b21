package io.taffrail.kernel.runtime;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kind of memory that is exhausted, as determined from an {@code OutOfMemoryError}. */
enum ExhaustedMemory {
    HEAP("its heap of %s is full: increase it, for example with TAFFRAIL_HEAP=512m"),
    DIRECT(
            "its direct memory of %s for network buffers is exhausted: increase it, for example with"
                    + " TAFFRAIL_DIRECT_MEMORY=1g"),
    THREADS(
            "it cannot create more threads: increase the process limit of its user (ulimit -u) or"
                    + " container (pids.max)"),
    OTHER(
            "the JVM ran out of memory other than heap or direct buffers: increase the corresponding"
                    + " limit in TAFFRAIL_JAVA_OPTS");

    private static final int CAUSES_MAX = 20;

    private final String messageFormat;

    ExhaustedMemory(String messageFormat) {
        this.messageFormat = messageFormat;
    }

    /**
     * @param heapBytes the maximum heap size
     * @param options the JVM options, as given on the command line
     */
    String describe(long heapBytes, List<String> options) {
        return switch (this) {
            case HEAP -> messageFormat.formatted((heapBytes >> 20) + " MB");
            // By default the JVM allows as much direct memory as heap.
            case DIRECT ->
                    messageFormat.formatted(
                            value(options, "-XX:MaxDirectMemorySize=", (heapBytes >> 20) + " MB"));
            case THREADS, OTHER -> messageFormat;
        };
    }

    private static String value(List<String> options, String option, String byDefault) {
        return options.stream()
                .filter(each -> each.startsWith(option))
                .map(each -> each.substring(option.length()))
                .reduce(byDefault, (earlier, last) -> last);
    }

    /**
     * The {@code OutOfMemoryError} in the chain of causes, or null. Allocates nothing, because
     * there may be no memory left.
     */
    static @Nullable OutOfMemoryError errorIn(@Nullable Throwable failure) {
        Throwable each = failure;
        for (int depth = 0; each != null && depth < CAUSES_MAX; depth++) {
            // Other JVM errors affect only one task: an unreadable page of a file, or a user's
            // pattern that overflows the stack.
            if (each instanceof OutOfMemoryError error) {
                return error;
            }
            each = each.getCause();
        }
        return null;
    }

    /** Allocates nothing. */
    static ExhaustedMemory of(OutOfMemoryError error) {
        String message = error.getMessage();
        if (message == null || message.contains("heap") || message.contains("GC overhead")) {
            return HEAP;
        }
        if (message.contains("direct")) {
            return DIRECT;
        }
        return message.contains("native thread") ? THREADS : OTHER;
    }
}
