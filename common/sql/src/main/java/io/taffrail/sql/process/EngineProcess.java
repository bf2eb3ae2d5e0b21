package io.taffrail.sql.process;

import io.taffrail.sql.ReadableTopics;
import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.process.FromEngine.Completed;
import io.taffrail.sql.process.FromEngine.Failed;
import io.taffrail.sql.process.FromEngine.Request;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An engine in its own process, which runs one statement at a time. */
public final class EngineProcess {

    private static final int EXIT_TIMEOUT_S = 5;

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
     *
     * @throws SqlFailure if the statement fails
     * @throws EngineExitedException if the process exits during the statement
     * @throws RuntimeException whatever the topics threw
     */
    public SqlJsonResult execute(String sql, ReadableTopics topics) {
        isReady = false;
        RuntimeException rejection = null;
        try (var opened = new OpenedTopics(topics)) {
            new ToEngine.Run(sql).write(out);
            while (true) {
                switch (FromEngine.read(in)) {
                    case Request request -> {
                        ToEngine response;
                        try {
                            response = opened.respond(request);
                        } catch (RuntimeException e) {
                            rejection = e;
                            response = new ToEngine.Rejected();
                        }
                        response.write(out);
                    }
                    case Completed(SqlJsonResult response) -> {
                        isReady = true;
                        rethrowIfSet(rejection);
                        return response;
                    }
                    case Failed(String why) -> {
                        // After running out of memory, the engine retains some of it.
                        isReady = !why.startsWith(SqlFailure.OUT_OF_MEMORY);
                        rethrowIfSet(rejection);
                        throw new SqlFailure(why);
                    }
                }
            }
        } catch (IOException e) {
            throw exitFailure(e);
        }
    }

    private static void rethrowIfSet(@Nullable RuntimeException rejection) {
        if (rejection != null) {
            throw rejection;
        }
    }

    private RuntimeException exitFailure(IOException cause) {
        // A process that has already exited keeps its exit status.
        kill();
        try {
            if (process.waitFor(EXIT_TIMEOUT_S, TimeUnit.SECONDS)
                    && process.exitValue() == EngineJvm.EXIT_OUT_OF_MEMORY) {
                return new SqlFailure(SqlFailure.OUT_OF_MEMORY, cause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new EngineExitedException(cause);
    }

    /** Kills the process, from any thread. It has no state that could be lost. */
    public void kill() {
        process.destroyForcibly();
    }

    /** For tests that simulate failures of the process. */
    Process process() {
        return process;
    }
}
