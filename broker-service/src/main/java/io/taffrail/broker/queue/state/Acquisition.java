package io.taffrail.broker.queue.state;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records that one request locks in one partition, while they are collected. */
public final class Acquisition {

    /** Consecutive offsets with the same delivery count. */
    public record Range(long first, long last, int deliveryCount) {}

    final String holder;
    final long lockMs;

    private final List<Range> ranges = new ArrayList<>();
    private final @Nullable WorkerLocks worker;
    private final int wanted;
    private int limit;
    private int records;
    private boolean isLastAttempt;

    /**
     * @param limit the maximum to which {@code wanted} may be exceeded to finish a batch
     */
    private Acquisition(AcquireOptions options, long lockMs, int wanted, int limit) {
        this.holder = options.holder();
        this.worker = options.worker();
        this.lockMs = lockMs;
        this.wanted = wanted;
        this.limit = limit;
    }

    public boolean wantsMore() {
        return records < Math.min(wanted, limit);
    }

    /** Adds as much of the run as fits, and returns how many records that is. */
    int take(Run run, int available, int deliveryLimit) {
        int attempt = run.deliveries + 1;
        limit = Math.min(limit, limitAt(attempt, deliveryLimit));
        int count = Math.min(available, limit - records);
        if (count <= 0) {
            return 0;
        }
        records += count;
        isLastAttempt = attempt >= deliveryLimit;
        boolean continues =
                !ranges.isEmpty()
                        && ranges.getLast().last + 1 == run.first
                        && ranges.getLast().deliveryCount == attempt;
        long first = continues ? ranges.removeLast().first : run.first;
        ranges.add(new Range(first, run.first + count - 1, attempt));
        return count;
    }

    /**
     * Redeliveries get smaller, so that one poison record does not use up the attempts of its
     * neighbours.
     */
    private int limitAt(int attempt, int deliveryLimit) {
        if (attempt >= deliveryLimit) {
            return 1;
        }
        return attempt <= 2 ? Integer.MAX_VALUE : Math.max(1, wanted >> Math.min(attempt - 2, 30));
    }

    public List<Range> ranges() {
        return ranges;
    }

    /** Whether its only record is exhausted if this delivery fails. */
    public boolean isLastAttempt() {
        return isLastAttempt;
    }

    public int records() {
        return records;
    }

    /** The acknowledgements that undo this acquisition if it never reaches its member. */
    public List<Acknowledgement> returns() {
        return ranges.stream()
                .map(each ->
                        new Acknowledgement(each.first, each.last, Acknowledgement.Type.RETURN))
                .toList();
    }

    /**
     * @param members the number of members that compete for the locks; each gets an equal share
     */
    static Acquisition of(AcquireOptions options, int members, Runs runs, QueueSettings settings) {
        int capacity =
                settings.isOrdered()
                        ? Math.min(settings.locksMax(), runs.readyRecords + runs.acquiredRecords)
                        : settings.locksMax();
        int share = Math.max(1, Math.ceilDiv(capacity, members));
        int free = settings.isPaused() ? 0 : settings.locksMax() - runs.acquiredRecords;
        WorkerLocks worker = options.worker();
        if (worker != null) {
            free = Math.min(free, worker.room());
        }
        int wanted = Math.min(options.recordsMax(), Math.min(share, free));
        int limit = options.isStrict() || settings.isOrdered() ? wanted : Math.min(2 * share, free);
        return new Acquisition(
                options,
                options.lockMs() < 0 ? settings.lockMs() : options.lockMs(),
                wanted,
                limit);
    }

    /** The first ready run from that offset on that this request may lock. */
    @Nullable Run next(Runs runs, int deliveryLimit, long fromOffset) {
        for (var entry = runs.ready.ceilingEntry(fromOffset);
                entry != null;
                entry = runs.ready.higherEntry(entry.getKey())) {
            Run run = entry.getValue();
            if (worker == null
                    || isLastAttempt
                    || !run.isDueForLastAttempt(deliveryLimit)
                    || !worker.isBusy()) {
                return run;
            }
            worker.onPassedOver();
        }
        return null;
    }

    /** Locks ready records of one batch, and returns whether there were any. */
    boolean lock(Runs runs, int deliveryLimit, long first, long last, long nowMs) {
        int before = records();
        for (Run run = next(runs, deliveryLimit, first);
                run != null && run.first <= last;
                run = next(runs, deliveryLimit, run.last + 1)) {
            int count = take(run, (int) (Math.min(run.last, last) - run.first + 1), deliveryLimit);
            if (count == 0) {
                break;
            }
            runs.splitAt(run.first + count);
            run.acquire(holder, worker == null ? null : worker.lock(count, isLastAttempt));
            runs.set(run, Run.State.ACQUIRED, nowMs + lockMs);
        }
        return records() > before;
    }
}
