package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.wire.QueueCommand;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ShareFetchResponseData;

/**
 * Wakes waiting workers in turn. One request for each queue and leader waits for records and locks
 * none, so nothing is locked for a worker that has disconnected. Thread-safe.
 */
final class QueueWatches {

    private static final int WATCH_MS = 5_000;
    private static final long RETRY_MS = 100;

    private record QueueId(String group, UUID topicId) {}

    /**
     * A leader that has taken over partitions needs a new watch, because its current one lacks
     * them.
     */
    private record Watch(QueueAddress address, List<Integer> partitions) {}

    private final NodeRequests requests;
    private final Map<QueueId, LinkedHashSet<CompletableFuture<Boolean>>> waiters = new HashMap<>();
    private final Set<Watch> watched = new HashSet<>();

    /** The indexes of the lanes in use. Each watch needs its own. */
    private final BitSet lanes = new BitSet();

    QueueWatches(NodeRequests requests) {
        this.requests = requests;
    }

    /** Completes when it is the caller's turn to try again, or after the timeout. */
    CompletableFuture<Boolean> awaitRecords(String group, UUID topicId, long waitMs) {
        var queue = new QueueId(group, topicId);
        var turn = new CompletableFuture<Boolean>();
        synchronized (this) {
            waiters.computeIfAbsent(queue, _ -> new LinkedHashSet<>()).add(turn);
        }
        var _ = turn.whenComplete((_, _) -> leave(queue, turn));
        startWatches(queue);
        return Scheduler.SYSTEM.completeAfter(waitMs, turn, false);
    }

    private synchronized void leave(QueueId queue, CompletableFuture<Boolean> turn) {
        waiters.computeIfPresent(
                queue, (_, waiting) -> waiting.remove(turn) && waiting.isEmpty() ? null : waiting);
    }

    private void startWatches(QueueId queue) {
        TopicImage topic = requests.image().topic(queue.topicId);
        if (topic != null) {
            QueueAddress.all(requests, queue.group, topic, _ -> {})
                    .forEach((address, partitions) -> startWatch(queue, address, partitions));
        }
    }

    private synchronized void startWatch(
            QueueId queue, QueueAddress address, List<Integer> partitions) {
        if (waiters.containsKey(queue) && watched.add(new Watch(address, partitions))) {
            int lane = lanes.nextClearBit(0);
            lanes.set(lane);
            Thread.startVirtualThread(() -> watch(queue, address, partitions, lane));
        }
    }

    private void watch(QueueId queue, QueueAddress address, List<Integer> partitions, int lane) {
        var request =
                address.request(partitions, 0, QueueCommand.GROUP_DEFAULT).setMaxWaitMs(WATCH_MS);
        if (address.send(requests, LanePurpose.QUEUE_WATCH.lane(lane), request, 0)
                .join()
                .fold(QueueWatches::hasError, _ -> true)) {
            Scheduler.SYSTEM.completeAfter(RETRY_MS, new CompletableFuture<>(), true).join();
        }
        CompletableFuture<Boolean> first;
        synchronized (this) {
            watched.remove(new Watch(address, partitions));
            lanes.clear(lane);
            var waiting = waiters.get(queue);
            first = waiting == null ? null : waiting.getFirst();
        }
        if (first != null) {
            first.complete(true);
        }
        startWatches(queue);
    }

    private static boolean hasError(ShareFetchResponseData response) {
        return QueueAddress.partitions(response).stream().anyMatch(each -> each.errorCode() != 0);
    }
}
