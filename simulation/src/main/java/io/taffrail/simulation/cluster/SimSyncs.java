package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * The syncs of a log directory on a simulated disk. A sync takes time, during which the logs can
 * grow.
 */
final class SimSyncs implements LogSyncs {

    private static final long RETRY_MS = 200;

    private final Journal journal;
    private final SimProcess process;
    private final Random random;
    private final LongSupplier syncNsMax;

    private final List<Job> jobs = new ArrayList<>();

    private boolean isFinished;

    private record Job(PartitionLog log, Loop loop, SyncTask task, Runnable onSynced) {}

    SimSyncs(LogDirectory directory, SimProcess process, Random random, LongSupplier syncNsMax) {

        this.journal = directory.journal();
        this.process = process;
        this.random = random;
        this.syncNsMax = syncNsMax;
    }

    @Override
    public void request(PartitionLog log, Loop loop, Runnable onSynced) {
        // Closing a log syncs it.
        SyncTask task = isFinished ? null : log.beginSync();
        if (task != null) {
            var job = new Job(log, loop, task, onSynced);
            jobs.add(job);
            process.after(1 + random.nextLong(syncNsMax.getAsLong()), () -> run(job));
        }
    }

    private void run(Job job) {
        if (!jobs.remove(job)) {
            return;
        }
        List<Job> together = random.nextBoolean() ? withOthers(job) : List.of(job);
        try {
            if (random.nextInt(4) == 0 || journal.commit(tasksOf(together)) == 0) {
                for (Job each : together) {
                    each.task.run();
                }
            }
            if (random.nextInt(8) == 0) {
                journal.checkpoint();
            }
        } catch (DiskFullException e) {
            together.forEach(each -> each.loop.execute(() -> retryLater(each)));
            return;
        } catch (IOException e) {
            together.forEach(each -> each.loop.execute(() -> each.log.failSync(each.task, e)));
            return;
        }
        together.forEach(each -> each.loop.execute(() -> complete(each)));
    }

    /** Adds all other waiting jobs to the commit. */
    private List<Job> withOthers(Job job) {
        var together = new ArrayList<>(jobs);
        jobs.clear();
        together.addFirst(job);
        return together;
    }

    private static List<SyncTask> tasksOf(List<Job> jobs) {
        return jobs.stream().map(Job::task).toList();
    }

    private void retryLater(Job job) {
        job.log.abandonSync(job.task);
        job.onSynced.run();
        job.loop.schedule(RETRY_MS, () -> request(job.log, job.loop, job.onSynced));
    }

    private void complete(Job job) {
        job.log.completeSync(job.task);
        job.onSynced.run();
    }

    @Override
    public void close() {
        isFinished = true;
        List.copyOf(jobs).forEach(this::run);
    }
}
