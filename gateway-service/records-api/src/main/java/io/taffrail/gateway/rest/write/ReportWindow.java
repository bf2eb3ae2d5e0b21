package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.Deliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Reorders delivery reports: the producer completes records in any order, and the response lists
 * them in input order. The number of slots limits the records in flight. The lock guards all
 * fields, and is not held while writing.
 */
public final class ReportWindow implements Deliveries {

    /** The maximum number of records in flight. Their slots are numbered from 0. */
    public static final int SLOTS = 4096;

    /** A placeholder for a record that could not be parsed. */
    public static final NewRecord UNREADABLE =
            new NewRecord(null, null, List.of(), NewRecord.ANY_PARTITION, 0);

    private static final int MASK = SLOTS - 1;

    private final OutputStream out;
    private final ReportFormat format;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    private final @Nullable Report[] reports = new @Nullable Report[SLOTS];
    private int nextExpected;
    private int nextReported;
    private boolean isEnded;
    private boolean isBroken;
    private @Nullable Problem lastProblem;
    private long okCount;
    private long failedCount;

    /** The outcome of a record in flight. */
    private static final class Report {
        boolean hasOutcome;
        int partition;
        long offset;
        long timestampMs;
        @Nullable Problem rejection;
    }

    private Report report(int tag) {
        return Objects.requireNonNull(reports[tag & MASK]);
    }

    public ReportWindow(OutputStream out, ReportFormat format) {
        this.out = out;
        this.format = format;
    }

    /**
     * Waits for a free slot, and returns how many of the requested slots are free, or 0 after a
     * failure.
     */
    public int awaitSlots(int wanted) throws InterruptedException {
        lock.lock();
        try {
            while (nextExpected - nextReported == SLOTS && !isBroken) {
                changed.await();
            }
            return isBroken ? 0 : Math.min(wanted, SLOTS - (nextExpected - nextReported));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until no record is in flight. A sender that does so before each portion uses little of
     * the shared memory.
     */
    public void awaitAll() throws InterruptedException {
        lock.lock();
        try {
            while (nextExpected != nextReported && !isBroken) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * @return the tag of the first record
     */
    public int expect(List<NewRecord> records) {
        lock.lock();
        try {
            int firstTag = nextExpected;
            for (NewRecord record : records) {
                int slot = nextExpected++ & MASK;
                reports[slot] = new Report();
                report(slot).timestampMs = record.timestampMs();
                format.expected(slot, record);
            }
            return firstTag;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void delivered(
            int firstTag, int count, int partition, long baseOffset, long logAppendTimeMs) {
        lock.lock();
        try {
            for (int i = 0; i < count; i++) {
                Report report = report(firstTag + i);
                report.partition = partition;
                report.offset = baseOffset < 0 ? -1 : baseOffset + i;
                if (logAppendTimeMs >= 0) {
                    report.timestampMs = logAppendTimeMs;
                }
                report.hasOutcome = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void rejected(int firstTag, int count, Rejection rejection) {
        rejected(firstTag, count, Problem.of(rejection));
    }

    /** Rejects a record that was never passed to the producer. */
    public void rejected(int tag, Problem problem) {
        rejected(tag, 1, problem);
    }

    private void rejected(int firstTag, int count, Problem problem) {
        lock.lock();
        try {
            for (int i = 0; i < count; i++) {
                report(firstTag + i).rejection = problem;
                report(firstTag + i).hasOutcome = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** No more records will be added. */
    public void end() {
        lock.lock();
        try {
            isEnded = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the stream because of a client error, which is reported after the records. */
    public void endWith(Problem problem) {
        lock.lock();
        try {
            lastProblem = problem;
        } finally {
            lock.unlock();
        }
        end();
    }

    public boolean isBroken() {
        lock.lock();
        try {
            return isBroken;
        } finally {
            lock.unlock();
        }
    }

    /** Writes the reports until all are sent or the client disconnects. */
    public void run() {
        var lines = new JsonBytes(8 * 1024);
        try {
            while (gather(lines)) {
                write(lines);
            }
            summarize(lines);
            write(lines);
        } catch (IOException e) {
            // The client has disconnected. The records that it sent are still written.
            abort();
        } catch (InterruptedException e) {
            abort();
            Thread.currentThread().interrupt();
        }
    }

    private void write(JsonBytes lines) throws IOException {
        out.write(lines.array(), 0, lines.size());
        out.flush();
        lines.clear();
    }

    /** Collects the reports that are ready. Returns false when all have been sent. */
    private boolean gather(JsonBytes lines) throws InterruptedException {
        lock.lock();
        try {
            while (nextReported == nextExpected || !report(nextReported).hasOutcome) {
                if (isEnded && nextReported == nextExpected) {
                    return false;
                }
                changed.await();
            }
            while (nextReported != nextExpected && report(nextReported).hasOutcome) {
                report(lines, nextReported & MASK);
                nextReported++;
            }
            changed.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void report(JsonBytes lines, int slot) {
        Report report = report(slot);
        reports[slot] = null;
        Problem rejection = report.rejection;
        if (rejection != null) {
            failedCount++;
            format.rejected(lines, rejection);
        } else {
            okCount++;
            format.delivered(lines, slot, report.partition, report.offset, report.timestampMs);
        }
    }

    private void summarize(JsonBytes lines) {
        lock.lock();
        try {
            format.ended(lines, okCount, failedCount, lastProblem);
        } finally {
            lock.unlock();
        }
    }

    private void abort() {
        lock.lock();
        try {
            isBroken = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
