package io.taffrail.sql.process;

import io.taffrail.sql.SqlFailure;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Provides an engine process for each statement. Starting one takes a second, so one idle process
 * is kept for a few minutes. Thread-safe.
 */
public final class EngineProcesses implements AutoCloseable {

    private static final long KEPT_MINUTES = 5;

    private final long memoryBytes;
    private final Set<EngineProcess> taken = new HashSet<>();
    private @Nullable EngineProcess kept;
    private long returns;
    private boolean isClosed;

    /**
     * @param memoryBytes the memory limit of each engine; its process uses up to 256 MB more
     */
    public EngineProcesses(long memoryBytes) {
        this.memoryBytes = memoryBytes;
    }

    public long memoryBytes() {
        return memoryBytes;
    }

    /**
     * @throws SqlFailure with the reason, if a process cannot be started
     */
    public synchronized EngineProcess take() {
        EngineProcess engine = kept;
        kept = null;
        if (engine == null || !engine.isReady()) {
            engine = EngineProcess.start(memoryBytes);
        }
        taken.add(engine);
        return engine;
    }

    /** Returns a process to the pool after its statement. */
    public synchronized void giveBack(EngineProcess engine) {
        taken.remove(engine);
        if (isClosed || kept != null || !engine.isReady()) {
            engine.end();
            return;
        }
        kept = engine;
        long ofThis = ++returns;
        CompletableFuture.delayedExecutor(KEPT_MINUTES, TimeUnit.MINUTES)
                .execute(() -> endUnused(ofThis));
    }

    private synchronized void endUnused(long since) {
        if (kept != null && returns == since) {
            kept.end();
            kept = null;
        }
    }

    /** Kills all processes, including those that are running a statement. */
    @Override
    public synchronized void close() {
        isClosed = true;
        taken.forEach(EngineProcess::end);
        if (kept != null) {
            kept.end();
            kept = null;
        }
    }
}
