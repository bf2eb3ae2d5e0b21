package io.taffrail.copy.mirror;

import io.taffrail.copy.run.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the mirrors of one source remember in the target: which ACLs and credentials are copies, and
 * how far the idempotency keys are copied. Used by one thread.
 */
final class Marks {

    /** Until then, a slower process may still put a removed copy back. */
    private static final long KEPT_MS = 10 * 60_000;

    private final StatusLog log;
    private final String sourceClusterId;
    private final Run run;
    private final Map<String, Long> removedMs = new LinkedHashMap<>();

    Marks(StatusLog log, Clusters clusters) {
        this.log = log;
        this.sourceClusterId = clusters.source().layout().clusterId();
        this.run = clusters.run();
    }

    /** The log has only this hash of a name. */
    private UUID idOf(String name) {
        return UUID.nameUUIDFromBytes(
                (sourceClusterId + "/" + name).getBytes(StandardCharsets.UTF_8));
    }

    boolean has(String name) {
        return log.mark(idOf(name)) != null;
    }

    /** 0 if it has no value. */
    long get(String name) {
        return Objects.requireNonNullElse(log.mark(idOf(name)), 0L);
    }

    void put(String name, long value) {
        write(List.of(name), value);
    }

    /**
     * Makes a change between the writes of its marks, so that no copy is ever without one.
     *
     * @param copied everything that is a copy afterwards
     * @param removed the copies that the change removes
     */
    void around(Collection<String> copied, Collection<String> removed, Tasks.Action change)
            throws IOException {
        write(copied.stream().filter(name -> !has(name)).toList(), 0L);
        change.run();
        long nowMs = run.stopwatchMs();
        copied.forEach(removedMs::remove);
        removed.forEach(name -> removedMs.put(name, nowMs));
        List<String> expired = new ArrayList<>(removedMs.keySet());
        expired.removeIf(name -> nowMs - removedMs.getOrDefault(name, nowMs) < KEPT_MS);
        write(expired, null);
        expired.forEach(removedMs::remove);
    }

    private void write(Collection<String> names, @Nullable Long value) {
        log.writeMarks(names.stream().map(this::idOf).toList(), value);
    }
}
