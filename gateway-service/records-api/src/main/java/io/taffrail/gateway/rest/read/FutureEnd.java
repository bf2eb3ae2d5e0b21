package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.SearchProgress;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.StopPosition;
import io.taffrail.gateway.stream.Subscriptions;
import java.util.List;
import java.util.Map;

/**
 * The end of a stream whose {@code to} is in the future. Until then, the stream reads one range
 * after another.
 *
 * @param partitions empty for all, including those that are added
 */
record FutureEnd(Subscriptions subscriptions, List<Integer> partitions, StopPosition.Before to) {
    private static final long POLL_MS = 250;

    boolean isReached(long nowMs) {
        return nowMs >= to.time().timestampMs();
    }

    void pause() {
        subscriptions.fetches().reader().sleeper().sleep(POLL_MS);
    }

    /** The range of records written since the previous range. Blocks. */
    CallResult<SearchPlan> nextRange(
            ReadPermission permission, SearchPlan first, SearchProgress earlier) {
        return subscriptions
                .partitions(permission, partitions)
                .flatMap(all -> nextRange(all, first, earlier));
    }

    private CallResult<SearchPlan> nextRange(
            List<TopicPartition> all, SearchPlan first, SearchProgress earlier) {
        var from = new StartPosition.At(earlier.next(), true);
        Isolation isolation = first.isolation();
        return to.resolve(subscriptions, all, isolation)
                .flatMap(ends ->
                        subscriptions
                                .start(all, from, isolation)
                                .map(start ->
                                        new SearchPlan(
                                                start,
                                                ends,
                                                first.filter(),
                                                first.limit() - earlier.found(),
                                                first.bytesMax(),
                                                isolation,
                                                Map.of())));
    }
}
