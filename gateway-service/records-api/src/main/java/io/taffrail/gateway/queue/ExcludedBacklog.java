package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.util.List;

/**
 * Keeps one HTTP request going beyond its wait while it finishes excluded records, because an empty
 * response would mean that the queue has no match. Calls block.
 */
public final class ExcludedBacklog {

    private static final long SEARCH_MS_MAX = 10_000;
    private static final long UNCOUNTED = -1;

    /** More than a request can finish. */
    private static final long UNKNOWN = Integer.MAX_VALUE;

    private final QueueWorker worker;
    private long backlog = UNCOUNTED;
    private long finished;

    public ExcludedBacklog(QueueWorker worker) {
        this.worker = worker;
    }

    /**
     * Call it after each receive that delivered nothing, once the wait is over.
     *
     * @param elapsedMs since the request began
     * @return whether to receive again, or an error if the time is up
     */
    public CallResult<Boolean> shouldContinue(long elapsedMs, long waitMs) {
        if (worker.lastExcluded() == 0 || waitMs >= SEARCH_MS_MAX) {
            return CallResult.of(false);
        }
        finished += worker.lastExcluded();
        if (backlog == UNCOUNTED) {
            backlog =
                    worker.queue()
                            .thenRequest(WorkQueue::counts)
                            .join()
                            .fold(ExcludedBacklog::ready, _ -> UNKNOWN);
            finished = 0;
        }
        // A busy topic never runs out of records. New ones count too, hence the margin.
        if (finished >= 2 * backlog) {
            return CallResult.of(false);
        }
        return elapsedMs < SEARCH_MS_MAX
                ? CallResult.of(true)
                : CallResult.failure(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        "the filter of queue %s excluded every record that was read in %d ms, and more are ready: retry to continue"
                                .formatted(worker.group(), SEARCH_MS_MAX));
    }

    private static long ready(List<QueueResult> partitions) {
        return partitions.stream()
                .mapToLong(each ->
                        each.counts() instanceof QueueCounts counts
                                ? counts.ready() + counts.blocked()
                                : UNKNOWN)
                .sum();
    }
}
