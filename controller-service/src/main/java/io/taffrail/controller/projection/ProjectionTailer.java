package io.taffrail.controller.projection;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Writes the log to the database on its own thread, so that a slow database never slows the log.
 * The queue between them is limited by event count. When it is full, the queued changes are
 * dropped, the database catches up from the image, and the history records a gap.
 */
public final class ProjectionTailer implements MetadataLog.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProjectionTailer.class);
    private static final int BATCH_WEIGHT_MAX = 5_000;
    private static final long RETRY_MS = 1_000;

    /**
     * After a write, the thread pauses for this multiple of the write's duration, up to a limit.
     * When thousands of partitions change leaders, updating the brokers is more urgent than
     * updating the query database. State that changes twice during the pause is written once.
     */
    private static final int THROTTLE_FACTOR = 4;

    private static final long THROTTLE_NS_MAX = 3_000_000_000L;

    private final ProjectionWriter writer;
    private final Clock clock;
    private final int queuedEventsMax;
    private final Thread thread;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // Guarded by the lock.
    private final ArrayDeque<ProjectionUpdate> queue = new ArrayDeque<>();
    private @Nullable MetadataImage latest;
    private int queuedEvents;
    private boolean closed;
    private boolean busy;
    private int waiting;

    public ProjectionTailer(ProjectionWriter writer, Clock clock, int queuedEventsMax) {
        this.writer = writer;
        this.clock = clock;
        this.queuedEventsMax = queuedEventsMax;
        this.thread = Thread.ofPlatform().name("projection").daemon().unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        if (!entry.events().isEmpty()) {
            offer(new ProjectionUpdate.Applied(entry, before, after));
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        offer(new ProjectionUpdate.Replaced(image));
    }

    @Override
    public void onLeadership(boolean isLeader) {}

    /** Waits until all changes so far are in the database. Returns false on timeout. */
    public boolean awaitCaughtUp(long timeoutMs) throws InterruptedException {
        long leftNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        lock.lockInterruptibly();
        waiting++;
        changed.signalAll();
        try {
            while (!queue.isEmpty() || busy) {
                if (leftNs <= 0) {
                    return false;
                }
                leftNs = changed.awaitNanos(leftNs);
            }
            return true;
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    /** Writes the queued changes, with a time limit, and stops. */
    @Override
    public void close() throws InterruptedException {
        if (thread.isAlive()) {
            awaitCaughtUp(5_000);
        }
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (thread.isAlive()) {
            thread.join(5_000);
        }
    }

    /** Causes a write although the metadata has not changed. Any thread. */
    void refresh() {
        lock.lock();
        try {
            if (latest != null && queue.isEmpty()) {
                offer(new ProjectionUpdate.Replaced(latest));
            }
        } finally {
            lock.unlock();
        }
    }

    private void offer(ProjectionUpdate change) {
        lock.lock();
        try {
            latest = change.after();
            ProjectionUpdate queued = change;
            if (queuedEvents + change.weight() > queuedEventsMax && !queue.isEmpty()) {
                LOG.warn(
                        "the projection is more than {} events behind: skipping to index {}",
                        queuedEventsMax,
                        change.after().appliedIndex());
                queue.clear();
                queuedEvents = 0;
                queued = new ProjectionUpdate.Replaced(change.after());
            }
            queue.addLast(queued);
            queuedEvents += queued.weight();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        List<ProjectionUpdate> batch = take();
        while (batch != null) {
            long startedNs = clock.nanoTime();
            write(batch);
            throttle(Math.min(THROTTLE_NS_MAX, THROTTLE_FACTOR * (clock.nanoTime() - startedNs)));
            batch = take();
        }
    }

    /** Ends early if a caller is waiting for the queued changes. */
    private void throttle(long throttleNs) {
        long leftNs = throttleNs;
        lock.lock();
        try {
            while (leftNs > 0 && !closed && waiting == 0) {
                leftNs = changed.awaitNanos(leftNs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Retries a failed write until it succeeds. This is safe because the log does not wait for the
     * projection, and the queue has a size limit.
     */
    private void write(List<ProjectionUpdate> batch) {
        boolean written = false;
        boolean hasFailed = false;
        while (!written && !isClosed()) {
            try {
                writer.write(batch, clock.nowMs());
                written = true;
                if (hasFailed) {
                    LOG.info("writes to the projection have resumed");
                }
            } catch (RuntimeException failure) {
                if (!hasFailed) {
                    LOG.warn(
                            "cannot write to the projection database (taffrail.controller.projection.jdbc-url); retrying"
                                    + " every {} ms, and queries fail in the meantime: {}",
                            RETRY_MS,
                            NestedExceptionUtils.getMostSpecificCause(failure).toString());
                }
                hasFailed = true;
                pause();
            }
        }
        lock.lock();
        try {
            busy = false;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable List<ProjectionUpdate> take() {
        lock.lock();
        try {
            while (queue.isEmpty() && !closed) {
                changed.awaitUninterruptibly();
            }
            if (closed) {
                return null;
            }
            var batch = new ArrayList<ProjectionUpdate>();
            int weight = 0;
            while (!queue.isEmpty()
                    && (batch.isEmpty()
                            || weight + queue.getFirst().weight() <= BATCH_WEIGHT_MAX)) {
                ProjectionUpdate change = queue.removeFirst();
                weight += change.weight();
                queuedEvents -= change.weight();
                batch.add(change);
            }
            busy = true;
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    private void pause() {
        long leftNs = TimeUnit.MILLISECONDS.toNanos(RETRY_MS);
        lock.lock();
        try {
            while (leftNs > 0 && !closed) {
                leftNs = changed.awaitNanos(leftNs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
