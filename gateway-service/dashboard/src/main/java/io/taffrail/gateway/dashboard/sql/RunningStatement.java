package io.taffrail.gateway.dashboard.sql;

import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.process.EngineEnded;
import io.taffrail.sql.process.EngineProcess;
import io.taffrail.sql.process.EngineProcesses;
import io.taffrail.sql.process.JsonAnswer;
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

    private final ReadableTopics topics;
    private final EngineProcesses engines;
    private final CompletableFuture<Answer<SqlAnswer>> answer =
            new CompletableFuture<Answer<SqlAnswer>>()
                    .completeOnTimeout(
                            Answer.refused(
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

    RunningStatement(ReadableTopics topics, EngineProcesses engines) {
        this.topics = topics;
        this.engines = engines;
    }

    /**
     * Runs the statement on the calling thread.
     * @param leave releases the statement's permit, before the result is published
     */
    void run(String sql, Runnable leave) {
        Answer<SqlAnswer> found;
        try {
            found = answerTo(sql);
        } catch (RuntimeException | Error e) {
            OwnProcess.endIfOutOfMemory(e);
            leave.run();
            answer.completeExceptionally(e);
            return;
        }
        leave.run();
        answer.complete(found);
    }

    private Answer<SqlAnswer> answerTo(String sql) {
        try {
            EngineProcess engine = engines.take();
            try {
                begin(new Work(engine, Thread.currentThread()));
                JsonAnswer found = engine.answer(sql, topics);
                return Answer.of(
                        new SqlAnswer(
                                found,
                                topics.recordsRead(),
                                Stream.concat(topics.notes().stream(), found.notes().stream())
                                        .toList()));
            } finally {
                end();
                engines.giveBack(engine);
            }
        } catch (StatementRefused e) {
            return Answer.refused(e.why());
        } catch (EngineEnded e) {
            return Answer.refused(ErrorCode.BROKER_NOT_AVAILABLE, String.valueOf(e.getMessage()));
        } catch (SqlFailure e) {
            return Answer.refused(
                    ErrorCode.INVALID_REQUEST, explained(String.valueOf(e.getMessage())));
        }
    }

    private synchronized void begin(Work begun) {
        if (isCancelled) {
            throw new StatementRefused(ReadableTopics.STOPPED);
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
     * @return null on timeout
     */
    public @Nullable Answer<SqlAnswer> await(long waitMs) throws InterruptedException {
        try {
            return answer.get(waitMs, TimeUnit.MILLISECONDS);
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
            work.engine().end();
        }
    }
}
