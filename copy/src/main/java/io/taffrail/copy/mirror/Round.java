package io.taffrail.copy.mirror;

import java.io.IOException;
import java.util.List;

/**
 * What one round has achieved for one kind of state.
 *
 * @param copiedUpToMs apart from the problems, what the source had at this time is copied; or
 *     unknown
 * @param problems sentences that name what cannot be copied
 * @param delays sentences that name what has met a retriable error
 */
record Round(long copiedUpToMs, List<String> problems, List<String> delays) {

    /** The kind is not copied. */
    static final Round OFF = new Round(Long.MIN_VALUE, List.of(), List.of());

    Round(long copiedUpToMs, List<String> problems) {
        this(copiedUpToMs, problems, List.of());
    }

    /** For a caller that retries. */
    Round orThrow() throws IOException {
        if (!delays.isEmpty()) {
            throw new IOException(delays.getFirst());
        }
        return this;
    }
}
