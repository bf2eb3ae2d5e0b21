package io.taffrail.gateway.dashboard.sql;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.process.EngineExitedException;
import io.taffrail.sql.process.EngineProcess;
import io.taffrail.sql.process.EngineProcesses;
import io.taffrail.sql.process.SqlJsonResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A statement in progress. Any thread may wait for it or cancel it. */
public final class RunningStatement {

    private static final int TIME_S_MAX = 60;

    /**
     * A statement that is reading stops immediately. One that is computing does not, so its engine
     * is killed after this time.
     */
    private static final int END_S_MAX = 1;

    private final AuthorizedTopics topics;
    private final EngineProcesses engines;
    private final CompletableFuture<CallResult<SqlResponse>> result =
            new CompletableFuture<CallResult<SqlResponse>>()
                    .completeOnTimeout(
                            CallResult.failure(
                                    ErrorCode.REQUEST_TIMED_OUT,
                                    "the query timed out after "
                                            + TIME_S_MAX
                                            + " s: limit it with max_records or a condition on timestamp, or run it with taffrail sql"),
                            TIME_S_MAX,
                            TimeUnit.SECONDS);
    private boolean isCancelled;

    /** The engine and thread to stop on cancellation; null while the statement is not executing. */
    private @Nullable Work work;

    private record Work(EngineProcess engine, Thread reader) {}

    RunningStatement(AuthorizedTopics topics, EngineProcesses engines) {
        this.topics = topics;
        this.engines = engines;
    }

    /**
     * Runs the statement on the calling thread.
     *
     * @param releasePermit releases the statement's permit, before the result is published
     */
    void run(String sql, Runnable releasePermit) {
        CallResult<SqlResponse> found;
        try {
            found = execute(sql);
        } catch (RuntimeException | Error e) {
            OwnProcess.exitIfOutOfMemory(e);
            releasePermit.run();
            result.completeExceptionally(e);
            return;
        }
        releasePermit.run();
        result.complete(found);
    }

    private CallResult<SqlResponse> execute(String sql) {
        try {
            EngineProcess engine = engines.acquire();
            try {
                begin(new Work(engine, Thread.currentThread()));
                SqlJsonResult found = engine.execute(sql, topics);
                return CallResult.of(
                        new SqlResponse(
                                found,
                                topics.recordsRead(),
                                Stream.concat(topics.notes().stream(), found.notes().stream())
                                        .toList()));
            } finally {
                end();
                engines.release(engine);
            }
        } catch (StatementRejectedException e) {
            return CallResult.failure(e.why());
        } catch (EngineExitedException e) {
            return CallResult.failure(
                    ErrorCode.BROKER_NOT_AVAILABLE, String.valueOf(e.getMessage()));
        } catch (SqlFailure e) {
            return CallResult.failure(
                    ErrorCode.INVALID_REQUEST, explained(String.valueOf(e.getMessage())));
        }
    }

    private synchronized void begin(Work begun) {
        if (isCancelled) {
            throw new StatementRejectedException(AuthorizedTopics.STOPPED);
        }
        work = begun;
    }

    private synchronized void end() {
        work = null;
    }

    /** The engine suggests its own settings, which cannot be changed here. */
    private String explained(String message) {
        return message.startsWith(SqlFailure.OUT_OF_MEMORY)
                ? ("the statement exceeds the gateway's memory limit of %d MB: group or sort less data, or run"
                                + " it with taffrail sql, which can use more memory")
                        .formatted(engines.memoryBytes() >> 20)
                : message;
    }

    /**
     * Waits for the result.
     *
     * @return null on timeout
     */
    public @Nullable CallResult<SqlResponse> await(long waitMs) throws InterruptedException {
        try {
            return result.get(waitMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return null;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a statement failed", e.getCause());
        }
    }

    /** Cancels the statement, including after a timeout. Has no effect on one that has finished. */
    public synchronized void cancel() {
        isCancelled = true;
        if (work != null) {
            work.reader().interrupt();
            CompletableFuture.delayedExecutor(END_S_MAX, TimeUnit.SECONDS).execute(this::endEngine);
        }
    }

    private synchronized void endEngine() {
        if (work != null) {
            work.engine().kill();
        }
    }
}
