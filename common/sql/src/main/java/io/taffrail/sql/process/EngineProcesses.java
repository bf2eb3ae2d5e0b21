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

    private static final long IDLE_MINUTES = 5;

    private final long memoryBytes;
    private final Set<EngineProcess> inUse = new HashSet<>();
    private @Nullable EngineProcess idle;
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
    public synchronized EngineProcess acquire() {
        EngineProcess engine = idle;
        idle = null;
        if (engine == null || !engine.isReady()) {
            engine = EngineProcess.start(memoryBytes);
        }
        inUse.add(engine);
        return engine;
    }

    /** Returns a process to the pool after its statement. */
    public synchronized void release(EngineProcess engine) {
        inUse.remove(engine);
        if (isClosed || idle != null || !engine.isReady()) {
            engine.kill();
            return;
        }
        idle = engine;
        long generation = ++returns;
        CompletableFuture.delayedExecutor(IDLE_MINUTES, TimeUnit.MINUTES)
                .execute(() -> killIdle(generation));
    }

    private synchronized void killIdle(long since) {
        if (idle != null && returns == since) {
            idle.kill();
            idle = null;
        }
    }

    /** Kills all processes, including those that are running a statement. */
    @Override
    public synchronized void close() {
        isClosed = true;
        inUse.forEach(EngineProcess::kill);
        if (idle != null) {
            idle.kill();
            idle = null;
        }
    }
}
