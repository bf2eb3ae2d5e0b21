package io.taffrail.gateway.clusterclient.kafka;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The order in which workers try the leaders of a queue: the one that has waited longest first. A
 * receive ends at the first leader with records, so a random order would skip some for many
 * requests. Thread-safe.
 */
final class LeaderTurns {

    private static final int REMEMBERED_MAX = 10_000;

    private static final Turn NONE = new Turn(0, Integer.MAX_VALUE);

    private record Turn(long number, int partitions) {}

    private final LinkedHashMap<QueueAddress, Turn> lastTurns = new LinkedHashMap<>();
    private long turn;

    /** Leaders without a known turn come first, in the given order. */
    synchronized void sort(List<QueueAddress> leaders) {
        leaders.sort(Comparator.comparing(each -> lastTurns.getOrDefault(each, NONE).number));
    }

    /** Whether it leads more partitions than in its last turn. */
    synchronized boolean hasTakenOver(QueueAddress leader, int partitions) {
        return partitions > lastTurns.getOrDefault(leader, NONE).partitions;
    }

    synchronized void take(QueueAddress leader, int partitions) {
        lastTurns.putLast(leader, new Turn(++turn, partitions));
        if (lastTurns.size() > REMEMBERED_MAX) {
            lastTurns.pollFirstEntry();
        }
    }
}
