package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Searches the history for the text that the dashboard shows, which the controllers do not know. An
 * open page repeats its query every second, so a repeated one reads only the newer events.
 * Thread-safe.
 */
final class SearchedHistory implements ClusterHistory {

    private static final int QUERIES_MAX = 32;

    /**
     * @param newestId the newest event that the search has read
     */
    private record Found(long newestId, List<HistoryLine> lines) {}

    private final ClusterHistory history;
    private final Map<HistoryQuery, Found> recent =
            Collections.synchronizedMap(
                    new LinkedHashMap<>(QUERIES_MAX, 1, true) {
                        @Override
                        protected boolean removeEldestEntry(Map.Entry<HistoryQuery, Found> eldest) {
                            return size() > QUERIES_MAX;
                        }
                    });

    SearchedHistory(ClusterHistory history) {
        this.history = history;
    }

    @Override
    public CompletableFuture<CallResult<List<HistoryLine>>> lines(HistoryQuery query) {
        if (!(query.text() instanceof String text)) {
            return history.lines(query);
        }
        Found known = recent.getOrDefault(query, new Found(query.afterId(), List.of()));
        return new Search(query, text.toLowerCase(Locale.ROOT), known).before(query.beforeId());
    }

    private final class Search {
        private final HistoryQuery query;
        private final String text;
        private final Found known;
        private final List<HistoryLine> found = new ArrayList<>();
        private long newestId;

        Search(HistoryQuery query, String text, Found known) {
            this.query = query;
            this.text = text;
            this.known = known;
            this.newestId = known.newestId();
        }

        CompletableFuture<CallResult<List<HistoryLine>>> before(long id) {
            var page =
                    new HistoryQuery(
                            id,
                            known.newestId(),
                            Channel.LIMIT_MAX,
                            query.kind(),
                            null,
                            query.fromMs(),
                            query.toMs());
            return history.lines(page)
                    .thenCompose(response ->
                            response instanceof CallResult.Success<List<HistoryLine>>(var lines)
                                    ? take(lines)
                                    : CompletableFuture.completedFuture(response));
        }

        private CompletableFuture<CallResult<List<HistoryLine>>> take(List<HistoryLine> lines) {
            lines.stream().filter(this::matches).forEach(found::add);
            newestId = lines.isEmpty() ? newestId : Math.max(newestId, lines.getFirst().id());
            if (found.size() < query.limit() && lines.size() == Channel.LIMIT_MAX) {
                return before(lines.getLast().id());
            }
            List<HistoryLine> all =
                    Stream.concat(found.stream(), known.lines().stream())
                            .limit(query.limit())
                            .toList();
            recent.put(query, new Found(newestId, all));
            return CompletableFuture.completedFuture(CallResult.of(all));
        }

        private boolean matches(HistoryLine line) {
            return Stream.of(
                            EventSentences.event(line).text(),
                            line.resourceName(),
                            line.principal(),
                            line.kind())
                    .anyMatch(each -> each.toLowerCase(Locale.ROOT).contains(text));
        }
    }
}
