package io.taffrail.broker.storage.scheduler;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Queue;

/**
 * Decides when each step of work may use a disk. Live work starts at once. The other activities
 * take turns within the {@link DiskWindow}, so none starves. Not thread-safe; see {@link
 * DiskScheduler}.
 */
public final class DiskTurns {
    /** Limits the number of tiny steps in flight, which cost operations rather than bandwidth. */
    private static final int SMALLEST_STEP_DIVISOR = 8;

    private final DiskWindow window;
    private final int costMin;

    /** The activity that has waited longest comes first. */
    private final LinkedHashMap<DiskActivity, Queue<Step>> waiting = new LinkedHashMap<>();

    private long bytesInFlight;

    /**
     * @param start is called once, and must not call this class
     */
    public record Step(DiskActivity activity, long bytes, Runnable start) {}

    public DiskTurns(int stepBytesMin, long nowNs) {
        window = new DiskWindow(stepBytesMin, nowNs);
        costMin = Math.ceilDiv(stepBytesMin, SMALLEST_STEP_DIVISOR);
    }

    /** The size into which work should be divided now. */
    public int stepBytes() {
        return window.bytes();
    }

    /** See {@link DiskWindow#commitBytes}. */
    public int commitBytes() {
        return window.commitBytes();
    }

    public void request(Step step, long nowNs) {
        if (step.activity.isLive()) {
            start(step, nowNs);
        } else {
            waiting.computeIfAbsent(step.activity, _ -> new ArrayDeque<>()).add(step);
            admit(nowNs);
        }
    }

    public void onEnded(Step step, long nowNs) {
        bytesInFlight -= cost(step);
        // Freeing space transfers nothing.
        window.onEnded(step.activity == DiskActivity.DELETION ? 0 : step.bytes, nowNs);
        admit(nowNs);
    }

    public void onCommitted(long tookNs, long nowNs) {
        window.onCommitted(tookNs, nowNs);
    }

    /** Reports the committed bytes that are due to be written to their segments. */
    public void onBacklog(long bytes) {
        window.onBacklog(bytes);
    }

    private void admit(long nowNs) {
        while (!waiting.isEmpty() && fits(waiting.firstEntry().getValue().element())) {
            Queue<Step> steps = waiting.pollFirstEntry().getValue();
            Step step = steps.remove();
            if (!steps.isEmpty()) {
                waiting.put(step.activity, steps);
            }
            start(step, nowNs);
        }
    }

    /** A small step fits beside a full one, so that its latency does not leave the disk idle. */
    private boolean fits(Step step) {
        return bytesInFlight == 0
                || bytesInFlight + cost(step) <= window.bytes() + window.bytes() / 4;
    }

    private void start(Step step, long nowNs) {
        bytesInFlight += cost(step);
        window.onBegan(nowNs);
        step.start.run();
    }

    private long cost(Step step) {
        return step.activity.isLive() ? 0 : Math.max(costMin, step.bytes);
    }
}
