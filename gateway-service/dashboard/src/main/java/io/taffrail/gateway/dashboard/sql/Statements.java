package io.taffrail.gateway.dashboard.sql;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.dashboard.sql.ReadableTopics.Logs;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.search.Searches;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.sql.process.EngineProcesses;
import java.util.concurrent.Semaphore;

/** Runs statements, a few at a time: each may take its share of memory, and one processor. */
public final class Statements implements AutoCloseable {

    public static final int RUNNING_MAX = 2;

    private final Logs logs;
    private final EngineProcesses engines;
    private final Semaphore places = new Semaphore(RUNNING_MAX);

    /**
     * @param searches that read for statements only: a statement keeps what was fetched while it
     *     computes
     * @param memoryBytes what the engine may take for one statement, in a process of its own
     */
    public Statements(
            ClusterMetadata metadata, PartitionReader reader, Searches searches, long memoryBytes) {
        this.logs = new Logs(metadata, reader.of(Isolation.COMMITTED), searches);
        this.engines = new EngineProcesses(memoryBytes);
    }

    /** How many run now. */
    public int running() {
        return RUNNING_MAX - places.availablePermits();
    }

    /**
     * Begins to answer a statement.
     *
     * @param recordsMax how many of its newest records are read of each topic; 0 for all
     */
    public Answer<RunningStatement> begin(CallerAccess caller, String sql, long recordsMax) {
        if (!places.tryAcquire()) {
            return Answer.refused(
                    Rejection.THROTTLING_QUOTA_EXCEEDED,
                    "this gateway has reached its limit of "
                            + RUNNING_MAX
                            + " running statements: retry when one has finished");
        }
        var statement = new RunningStatement(new ReadableTopics(logs, caller, recordsMax), engines);
        Thread.ofPlatform().daemon().name("sql").start(() -> statement.run(sql, places::release));
        return Answer.of(statement);
    }

    /** Ends those that run, and the processes of their engines. */
    @Override
    public void close() {
        engines.close();
    }
}
