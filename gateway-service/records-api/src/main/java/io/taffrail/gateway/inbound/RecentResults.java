package io.taffrail.gateway.inbound;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The last results of one endpoint at one gateway. Each outcome has its own limit, so that neither
 * successes nor a stranger's requests displace a failure. Thread-safe.
 */
public final class RecentResults {

    private static final int KEPT_PER_OUTCOME = 20;

    private final Map<InboundResult.Outcome, ArrayDeque<InboundResult>> kept =
            new EnumMap<>(InboundResult.Outcome.class);

    private final Map<InboundResult.Outcome, Long> counts =
            new EnumMap<>(InboundResult.Outcome.class);

    public synchronized void add(InboundResult result) {
        counts.merge(result.outcome(), 1L, Long::sum);
        ArrayDeque<InboundResult> same =
                kept.computeIfAbsent(result.outcome(), _ -> new ArrayDeque<>());
        if (same.size() == KEPT_PER_OUTCOME) {
            same.removeLast();
        }
        same.addFirst(result);
    }

    public synchronized List<InboundResult> all() {
        return kept.values().stream().flatMap(ArrayDeque::stream).toList();
    }

    /** Of all results since the gateway started. */
    public synchronized Map<InboundResult.Outcome, Long> counts() {
        return Map.copyOf(counts);
    }
}
