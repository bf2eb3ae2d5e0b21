package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stands in for the controller's history database. The test appends the events. */
public final class MemoryHistory {

    private final List<HistoryLine> lines = new ArrayList<>();

    /** Appends an event. Ids are consecutive, starting at 1. */
    public synchronized void add(
            String kind,
            String resourceType,
            String resource,
            @Nullable String reason,
            @Nullable String before,
            @Nullable String after) {
        long id = lines.size() + 1;
        lines.add(
                new HistoryLine(
                        id,
                        1_000 * id,
                        kind,
                        resourceType,
                        resource,
                        "User:test",
                        reason,
                        before,
                        after));
    }

    synchronized List<HistoryLine> lines(HistoryQuery query) {
        return lines.reversed().stream()
                .filter(line -> matches(line, query))
                .limit(query.limit())
                .toList();
    }

    private static boolean matches(HistoryLine line, HistoryQuery query) {
        String kinds = query.kind();
        String text = query.text();
        return line.id() < query.beforeId()
                && line.id() > query.afterId()
                && (kinds == null || Arrays.asList(kinds.split(",")).contains(line.kind()))
                && (text == null || line.resourceName().contains(text))
                && line.timeMs() >= query.fromMs()
                && line.timeMs() < query.toMs();
    }
}
