package io.taffrail.copy.mirror;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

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

    Round with(List<String> moreProblems) {
        return new Round(
                copiedUpToMs,
                Stream.concat(problems.stream(), moreProblems.stream()).toList(),
                delays);
    }

    /** For a caller that retries. */
    Round orThrow() throws IOException {
        if (!delays.isEmpty()) {
            throw new IOException(delays.getFirst());
        }
        return this;
    }
}
