package io.taffrail.sql.process;

import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.Topics;
import io.taffrail.sql.process.FromEngine.Answered;
import io.taffrail.sql.process.FromEngine.Failed;
import io.taffrail.sql.process.FromEngine.Question;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An engine in its own process, which runs one statement at a time. */
public final class EngineProcess {

    private static final int END_S_MAX = 5;

    private final Process process;
    private final WireWriter out;
    private final WireReader in;

    /** Whether the last statement left it reusable. */
    private volatile boolean isReady = true;

    private EngineProcess(Process process) {
        this.process = process;
        this.out = new WireWriter(process.getOutputStream());
        this.in = new WireReader(process.getInputStream(), FromEngine.BYTES_MAX);
    }

    /**
     * @throws SqlFailure with the reason, if the process cannot be started
     */
    static EngineProcess start(long memoryBytes) {
        return new EngineProcess(EngineJvm.start(memoryBytes));
    }

    boolean isReady() {
        return isReady && process.isAlive();
    }

    /**
     * Runs one statement. The calling thread reads the records that it needs.
     * @throws SqlFailure if the statement fails
     * @throws EngineEnded if the process exits during the statement
     * @throws RuntimeException whatever the topics threw
     */
    public JsonAnswer answer(String sql, Topics topics) {
        isReady = false;
        RuntimeException refusal = null;
        try (var opened = new OpenedTopics(topics)) {
            new ToEngine.Run(sql).write(out);
            while (true) {
                switch (FromEngine.read(in)) {
                    case Question question -> {
                        ToEngine answer;
                        try {
                            answer = opened.answer(question);
                        } catch (RuntimeException e) {
                            refusal = e;
                            answer = new ToEngine.Refused();
                        }
                        answer.write(out);
                    }
                    case Answered(JsonAnswer answer) -> {
                        isReady = true;
                        requireNo(refusal);
                        return answer;
                    }
                    case Failed(String why) -> {
                        // After running out of memory, the engine retains some of it.
                        isReady = !why.startsWith(SqlFailure.OUT_OF_MEMORY);
                        requireNo(refusal);
                        throw new SqlFailure(why);
                    }
                }
            }
        } catch (IOException e) {
            throw ended(e);
        }
    }

    private static void requireNo(@Nullable RuntimeException refusal) {
        if (refusal != null) {
            throw refusal;
        }
    }

    private RuntimeException ended(IOException cause) {
        // A process that has already exited keeps its exit status.
        end();
        try {
            if (process.waitFor(END_S_MAX, TimeUnit.SECONDS)
                    && process.exitValue() == EngineJvm.EXIT_OUT_OF_MEMORY) {
                return new SqlFailure(SqlFailure.OUT_OF_MEMORY, cause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new EngineEnded(cause);
    }

    /** Kills the process, from any thread. It has no state that could be lost. */
    public void end() {
        process.destroyForcibly();
    }

    /** For tests that simulate failures of the process. */
    Process process() {
        return process;
    }
}
