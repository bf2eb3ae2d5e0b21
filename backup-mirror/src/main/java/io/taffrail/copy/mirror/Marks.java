package io.taffrail.copy.mirror;

import io.taffrail.copy.run.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the mirrors of one source remember in the target: which ACLs and credentials are copies, and
 * how far the idempotency keys are copied. Used by one thread.
 */
final class Marks {

    /** Until then, a slower process may still put a removed copy back. */
    private static final long KEPT_MS = 10 * 60_000;

    /** The value of a copy's mark. After its removal, the value is the time of that. */
    private static final long PRESENT = 0;

    private final StatusLog log;
    private final String sourceClusterId;
    private final Run run;

    /** This process deletes these when they have expired, to free their space. */
    private final Set<String> expiring = new LinkedHashSet<>();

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
        Long value = log.mark(idOf(name));
        return value != null && (value == PRESENT || run.nowMs() - value < KEPT_MS);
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
        add(copied);
        change.run();
        write(removed, run.nowMs());
        expiring.addAll(removed);
        List<String> expired = expiring.stream().filter(name -> !has(name)).toList();
        delete(expired);
        expired.forEach(expiring::remove);
    }

    void add(Collection<String> names) {
        write(
                names.stream()
                        .filter(name -> !Objects.equals(log.mark(idOf(name)), PRESENT))
                        .toList(),
                PRESENT);
    }

    void delete(Collection<String> names) {
        write(names, null);
    }

    private void write(Collection<String> names, @Nullable Long value) {
        if (!names.isEmpty()) {
            log.writeMarks(names.stream().map(this::idOf).toList(), value);
        }
    }
}
