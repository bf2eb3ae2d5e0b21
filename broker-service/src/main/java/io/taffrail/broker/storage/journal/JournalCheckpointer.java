package io.taffrail.broker.storage.journal;

import io.taffrail.kernel.runtime.OwnProcess;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** The thread that syncs a journal's segments and extends its files, so that commits need not. */
public final class JournalCheckpointer implements AutoCloseable {

    private final Journal journal;
    private final Runnable checkpoint;
    private final Semaphore work = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isClosed;

    /**
     * @param name the directory's name, used in the thread name
     * @param checkpoint runs on this thread after {@link #wake}
     */
    public JournalCheckpointer(String name, Journal journal, Runnable checkpoint) {
        this.journal = journal;
        this.checkpoint = checkpoint;
        // Never shut down, because closing a log can need it later. Idle threads end.
        journal.syncSegmentsOn(
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().name("segment-sync-" + name).daemon().factory()));
        thread = Thread.ofPlatform().name("checkpoint-" + name).daemon().start(this::run);
        OwnProcess.requireThread(thread, () -> isClosed);
    }

    public void wake() {
        work.release();
    }

    private void run() {
        while (!isClosed) {
            work.acquireUninterruptibly();
            work.drainPermits();
            if (!isClosed) {
                journal.useHugePageIfBusy();
                checkpoint.run();
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        work.release();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
