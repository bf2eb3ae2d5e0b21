package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * A query of the cluster's history. It selects the newest matching entries, newest first.
 *
 * @param beforeId only entries with a smaller id; {@link Long#MAX_VALUE} for all
 * @param afterId only entries with a larger id; -1 for all
 * @param limit the maximum number of entries
 * @param kind such as {@code LEADER_CHANGED}, or a comma-separated list; null for all
 * @param text a case-insensitive substring of the resource name, principal or kind; null for all
 * @param fromMs the earliest time, inclusive, in epoch milliseconds
 * @param toMs the latest time, exclusive
 */
public record HistoryQuery(
        long beforeId,
        long afterId,
        int limit,
        @Nullable String kind,
        @Nullable String text,
        long fromMs,
        long toMs) {

    /** Selects the newest entries without a filter. */
    public static HistoryQuery newest(int limit) {
        return new HistoryQuery(Long.MAX_VALUE, -1, limit, null, null, 0, Long.MAX_VALUE);
    }

    /** The same query, restricted to the entries after that id. */
    public HistoryQuery after(long id) {
        return new HistoryQuery(beforeId, id, limit, kind, text, fromMs, toMs);
    }
}
