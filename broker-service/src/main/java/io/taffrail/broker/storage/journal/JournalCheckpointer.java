package io.taffrail.broker.storage.journal;

import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.OwnProcess;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The thread that syncs the segments in a journal's full files, so that commits rarely wait for it.
 */
public final class JournalCheckpointer implements AutoCloseable {

    private final Journal journal;
    private final Consumer<IOException> onFailure;
    private final Semaphore work = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isClosed;

    /**
     * @param name the directory's name, used in the thread name
     * @param onFailure called on this thread if the disk fails
     */
    public JournalCheckpointer(String name, Journal journal, Consumer<IOException> onFailure) {
        this.journal = journal;
        this.onFailure = onFailure;
        journal.syncSegmentsOn(
                task -> Thread.ofPlatform().name("checkpoint-" + name).daemon().start(task));
        thread = Thread.ofPlatform().name("checkpoint-" + name).daemon().start(this::run);
        OwnProcess.requireThread(thread, () -> isClosed);
    }

    /** Call after each commit. */
    public void afterCommit() {
        if (journal.needsCheckpoint()) {
            work.release();
        }
    }

    private void run() {
        boolean isFirst = true;
        while (!isClosed) {
            work.acquireUninterruptibly();
            work.drainPermits();
            if (!isClosed) {
                try {
                    if (isFirst) {
                        // Only a journal that fills its files is worth the time and memory.
                        isFirst = false;
                        journal.useHugePage();
                    }
                    journal.checkpoint();
                } catch (DiskFullException e) {
                    // No file descriptor was available. The next commit retries.
                } catch (IOException e) {
                    onFailure.accept(e);
                }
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
