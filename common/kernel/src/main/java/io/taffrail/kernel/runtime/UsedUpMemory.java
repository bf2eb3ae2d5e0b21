package io.taffrail.kernel.runtime;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which memory of a process is used up, by the error that says so. */
enum UsedUpMemory {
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

    private final String sentence;

    UsedUpMemory(String sentence) {
        this.sentence = sentence;
    }

    /**
     * @param heapBytes what the heap may grow to
     * @param options the JVM's, as they were typed
     */
    String describe(long heapBytes, List<String> options) {
        return switch (this) {
            case HEAP -> sentence.formatted((heapBytes >> 20) + " MB");
            // By default the JVM allows as much direct memory as heap.
            case DIRECT ->
                    sentence.formatted(
                            value(options, "-XX:MaxDirectMemorySize=", (heapBytes >> 20) + " MB"));
            case THREADS, OTHER -> sentence;
        };
    }

    private static String value(List<String> options, String option, String byDefault) {
        return options.stream()
                .filter(each -> each.startsWith(option))
                .map(each -> each.substring(option.length()))
                .reduce(byDefault, (earlier, last) -> last);
    }

    /** The error among what wraps it, or null. Takes no memory, since there may be none. */
    static @Nullable OutOfMemoryError errorIn(@Nullable Throwable failure) {
        Throwable each = failure;
        for (int depth = 0; each != null && depth < CAUSES_MAX; depth++) {
            // The JVM's other errors are one task's: a page of a file that cannot be read, or a
            // user's pattern that needs more than a thread's stack.
            if (each instanceof OutOfMemoryError error) {
                return error;
            }
            each = each.getCause();
        }
        return null;
    }

    /** Takes no memory either. */
    static UsedUpMemory by(OutOfMemoryError error) {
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
