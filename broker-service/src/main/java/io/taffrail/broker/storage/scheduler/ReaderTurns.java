package io.taffrail.broker.storage.scheduler;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which load a worker runs next. Readers take turns, and half of the workers are reserved
 * for readers that have no load running, so a small read does not wait for a replay. Not
 * thread-safe.
 *
 * @param <L> a load
 */
final class ReaderTurns<L> {

    private final int workers;

    /** The reader that has waited longest comes first. */
    private final LinkedHashMap<ColdReader, LinkedHashSet<L>> waiting = new LinkedHashMap<>();

    /** Has an entry for each busy worker. */
    private final List<ColdReader> running = new ArrayList<>();

    record Turn<L>(ColdReader reader, L load) {}

    ReaderTurns(int workers) {
        this.workers = workers;
    }

    /** A load that the reader already waits for keeps its place. */
    void add(ColdReader reader, L load) {
        waiting.computeIfAbsent(reader, _ -> new LinkedHashSet<>()).add(load);
    }

    void remove(ColdReader reader, L load) {
        LinkedHashSet<L> loads = waiting.get(reader);
        if (loads != null && loads.remove(load) && loads.isEmpty()) {
            waiting.remove(reader);
        }
    }

    /** The turn that may start now, or null. Report its end to {@link #onEnded}. */
    @Nullable Turn<L> take() {
        ColdReader reader = nextReader();
        if (reader == null) {
            return null;
        }
        LinkedHashSet<L> loads = Objects.requireNonNull(waiting.remove(reader));
        L load = loads.removeFirst();
        if (!loads.isEmpty()) {
            waiting.put(reader, loads);
        }
        running.add(reader);
        return new Turn<>(reader, load);
    }

    private @Nullable ColdReader nextReader() {
        if (running.size() < workers) {
            for (ColdReader each : waiting.keySet()) {
                if (running.size() < workers / 2 || !running.contains(each)) {
                    return each;
                }
            }
        }
        return null;
    }

    void onEnded(Turn<L> turn) {
        running.remove(turn.reader);
    }
}
