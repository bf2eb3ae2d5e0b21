package io.taffrail.broker.compactor;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionCompaction;
import io.taffrail.broker.partition.PartitionCompaction.Due;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ByteRate;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a broker's logs on dedicated threads, dirtiest first. A log that fails to compact is
 * skipped for a while, and the others continue.
 */
public final class Compactor implements CompactionRunner {

    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final long RETRY_FAILED_MS = 60_000;
    private static final long POLL_INTERVAL_MS = 100;
    private static final long BACKOFF_STEP_MS = 1_000;

    private final Supplier<Collection<Partition>> partitions;
    private final Clock clock;
    private final ByteRate rate;
    private final CompactorStatistics statistics = new CompactorStatistics();
    private final CountDownLatch closing = new CountDownLatch(1);

    // Guarded by this.
    private final List<Thread> threads = new ArrayList<>();
    private final Map<PartitionId, Long> notBeforeMs = new HashMap<>();

    private final AtomicBoolean isWoken = new AtomicBoolean();
    private volatile CompactorSettings settings;

    /** Aborts a waiting compaction because the broker is stopping. */
    private static final class StoppingException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    public Compactor(
            Supplier<Collection<Partition>> partitions, Clock clock, CompactorSettings settings) {
        this.partitions = partitions;
        this.clock = clock;
        this.rate = new ByteRate(clock);
        this.settings = settings;
        follow(settings);
    }

    @Override
    public synchronized void follow(CompactorSettings next) {
        settings = next;
        rate.limit(next.bytesPerS());
        threads.removeIf(thread -> !thread.isAlive());
        while (threads.size() < next.threads() && closing.getCount() > 0) {
            int number = threads.size();
            Thread thread = new Thread(() -> run(number), "compactor-" + number);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    @Override
    public boolean wake() {
        isWoken.set(true);
        return settings.threads() > 0;
    }

    @Override
    public CompactorActivity activity() {
        return statistics.activity(settings.threads());
    }

    private void run(int number) {
        try {
            while (number < settings.threads() && !isClosing(0)) {
                Due next = choose();
                if (next == null) {
                    backOff();
                } else {
                    compact(next.partition());
                }
            }
        } catch (StoppingException e) {
            // The logs are closing; the next start removes partial output.
        } catch (Throwable e) {
            statistics.threadDied();
            LOG.error("a compaction thread died of an unexpected error: restart the broker", e);
        }
    }

    /**
     * Sleeps in steps, so that a shorter backoff takes effect before the longer one has elapsed.
     */
    private void backOff() {
        long restedMs = 0;
        do {
            long stepMs = Math.clamp(settings.backoffMs() - restedMs, 1, BACKOFF_STEP_MS);
            if (isClosing(stepMs) || isWoken.getAndSet(false)) {
                return;
            }
            restedMs += stepMs;
        } while (restedMs < settings.backoffMs());
    }

    private boolean isClosing(long waitMs) {
        try {
            return closing.await(waitMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Claims the dirtiest log that no other thread is compacting. */
    private @Nullable Due choose() throws StoppingException {
        var due = new ArrayList<Due>();
        for (Partition partition : partitions.get()) {
            PartitionCompaction compaction = partition.compacting();
            if (compaction.mayBeDue()) {
                try {
                    Due found = await(compaction.due());
                    if (found != null) {
                        due.add(found);
                    }
                } catch (IOException e) {
                    compaction.failed(e);
                }
            }
        }
        due.sort(Comparator.comparingDouble(Due::urgency).reversed());
        synchronized (this) {
            long nowMs = clock.stopwatchMs();
            notBeforeMs.values().removeIf(until -> until <= nowMs);
            for (Due each : due) {
                if (notBeforeMs.putIfAbsent(each.partition().id(), Long.MAX_VALUE) == null) {
                    return each;
                }
            }
        }
        return null;
    }

    private void compact(PartitionCompaction partition) throws StoppingException {
        long beganNs = clock.nanoTime();
        long untilMs = Long.MIN_VALUE;
        try {
            LogCompaction compaction = await(partition.begin(settings.limits()));
            if (compaction == null) {
                return;
            }
            try (compaction) {
                boolean isDone = work(partition, compaction);
                untilMs = isDone ? Long.MIN_VALUE : clock.stopwatchMs() + settings.backoffMs();
            } finally {
                statistics.ended(compaction, (clock.nanoTime() - beganNs) / 1_000_000);
            }
        } catch (IOException | RuntimeException e) {
            // Damage triggers a repair, which may restore values that must be compacted again.
            boolean isDamage = e instanceof DamagedLogException;
            untilMs = clock.stopwatchMs() + (isDamage ? settings.backoffMs() : RETRY_FAILED_MS);
            statistics.failed();
            partition.failed(e);
        } finally {
            synchronized (this) {
                notBeforeMs.put(partition.id(), untilMs);
            }
        }
    }

    /** Returns false if the log was truncated or lost segments in the meantime. */
    private boolean work(PartitionCompaction partition, LogCompaction compaction)
            throws IOException, StoppingException {
        long moved = 0;
        while (true) {
            Next next = compaction.step();
            rate.used(compaction.bytesMoved() - moved);
            moved = compaction.bytesMoved();
            if (isClosing(rate.waitMs())) {
                throw new StoppingException();
            }
            if (next == Next.END) {
                return Boolean.TRUE.equals(await(partition.end(compaction)));
            }
            if (next == Next.REPLACE
                    && !Boolean.TRUE.equals(await(partition.replace(compaction)))) {
                return false;
            }
        }
    }

    /**
     * Polls instead of being interrupted, because an interrupt would close files that other threads
     * read.
     */
    private <T> @Nullable T await(CompletableFuture<@Nullable T> result)
            throws IOException, StoppingException {
        while (!isClosing(0)) {
            try {
                return result.get(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // The loop is busy, or has been closed.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StoppingException();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException failure
                        ? failure
                        : new IOException(e.getCause());
            }
        }
        throw new StoppingException();
    }

    @Override
    public void close() {
        closing.countDown();
        List<Thread> running;
        synchronized (this) {
            running = List.copyOf(threads);
        }
        try {
            for (Thread thread : running) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
