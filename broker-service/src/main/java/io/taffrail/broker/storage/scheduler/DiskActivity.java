package io.taffrail.broker.storage.scheduler;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What a disk is used for. A worker names its activity once, and the files that it then uses take
 * their turns under that name. Event loops never have one.
 */
public enum DiskActivity {
    /** The writes that acknowledgements wait for. */
    COMMIT,
    /**
     * Reads of in-sync followers, of consumers at the end of a log, and of nodes that load their
     * state.
     */
    TAIL_READ,
    /** Writing records to their segments, and extending the journal. */
    SEGMENT_WRITE,
    /** All other reads of clients. */
    READ,
    /** Reading for a replica that is behind, or writing as one. */
    CATCH_UP,
    COMPACTION,
    UPLOAD,
    DELETION;

    private static final ScopedValue<DiskActivity> CURRENT = ScopedValue.newInstance();

    /** The activity of this thread, or null. */
    public static @Nullable DiskActivity current() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    /** Whether it uses the disk without waiting for a turn. */
    public boolean isLive() {
        return this == COMMIT || this == TAIL_READ;
    }

    public <T extends @Nullable Object> T call(DiskWork<T> work) throws IOException {
        return ScopedValue.where(CURRENT, this).call(work::call);
    }

    /** An executor whose tasks have this activity. */
    public Executor on(Executor threads) {
        return task -> threads.execute(() -> ScopedValue.where(CURRENT, this).run(task));
    }

    /** Its name in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
