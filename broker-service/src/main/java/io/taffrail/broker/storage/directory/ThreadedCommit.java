package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.journal.JournalCheckpointer;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.OwnProcess;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The threads of a directory's {@link GroupCommit}. */
public final class ThreadedCommit extends GroupCommit {

    private static final int FILE_SYNCS_MAX = 16;
    private static final long IDLE_THREAD_SECONDS = 10;

    private final Thread committer;
    private final String name;
    private final Map<DiskActivity, ThreadPoolExecutor> fileSyncs = new ConcurrentHashMap<>();
    private final JournalCheckpointer checkpointer;

    /**
     * @param observer receives the duration of each sync
     */
    public ThreadedCommit(LogDirectory directory, Clock clock, DiskObserver observer) {
        super(directory, clock, observer);
        name = String.valueOf(directory.path().getFileName());
        checkpointer = new JournalCheckpointer(name, directory.journal(), this::checkpoint);

        committer = Thread.ofPlatform().name("sync-" + name).daemon().start(this::run);
        OwnProcess.requireThread(committer, this::isClosed);
    }

    private static ThreadPoolExecutor threads(String name) {
        var threads =
                new ThreadPoolExecutor(
                        FILE_SYNCS_MAX,
                        FILE_SYNCS_MAX,
                        IDLE_THREAD_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name(name + "-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** This thread is never interrupted: that would close the file that is being written. */
    private void run() {
        while (true) {
            boolean isLast = isClosed();
            boolean hasCommitted = commitWaiting();
            if (isLast) {
                return;
            }
            if (!hasCommitted) {
                LockSupport.park(this);
            }
        }
    }

    @Override
    protected void wakeCommitter() {
        LockSupport.unpark(committer);
    }

    @Override
    protected void wakeCheckpointer() {
        checkpointer.wake();
    }

    @Override
    protected void runFileSync(Runnable job, DiskActivity activity) {
        fileSyncs.computeIfAbsent(activity, _ -> threads("file-sync-" + name)).execute(job);
    }

    @Override
    protected void finish() {
        wakeCommitter();
        try {
            committer.join();
            // Not close(), which interrupts the syncs if this thread is interrupted.
            for (ThreadPoolExecutor threads : fileSyncs.values()) {
                threads.shutdown();
                var _ = threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        checkpointer.close();
    }
}
