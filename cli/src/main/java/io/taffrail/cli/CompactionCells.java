package io.taffrail.cli;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Formats a partition's compaction status, from the gateway's v3 API, as table columns. */
final class CompactionCells {

    static final List<String> HEADER = List.of("DIRTY", "SAVED", "COMPACTED");

    private CompactionCells() {}

    /**
     * @param compaction null if the leader has not reported it
     */
    static List<String> of(@Nullable JsonNode compaction) {
        if (compaction == null) {
            return List.of("?", "?", "?");
        }
        JsonNode compactedMs = compaction.path("compacted_ms");
        return List.of(
                Math.round(100 * compaction.path("dirty_ratio").asDouble(0)) + " %",
                "%.1f MB".formatted(compaction.path("saved_bytes").asLong(0) / 1e6),
                compactedMs.isNumber()
                        ? Instant.ofEpochMilli(compactedMs.asLong())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()
                        : "never");
    }
}
