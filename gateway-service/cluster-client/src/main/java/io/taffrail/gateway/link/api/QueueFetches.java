package io.taffrail.gateway.link.api;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.Receipt;
import io.taffrail.gateway.link.Received;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.api.Ids;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.SessionlessFetch;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Acquires records with ShareFetch requests that have no session. An acquisition never waits at a
 * broker, so nothing is locked for a caller that has gone. Callers that find nothing wait in line,
 * and one request per queue and broker watches for records.
 */
final class QueueFetches {

    private static final int FIRST_WATCH_LANE = 3_100_000;
    private static final int WATCH_MS = 5_000;
    private static final long RETRY_MS = 100;

    private record QueueId(String group, UUID topicId) {}

    private record Watch(QueueId queue, NodeAddress leader) {}

    /** What a caller wants. */
    record Wish(String group, TopicImage topic, int recordsMax, int bytesMax, long lockMs) {}

    private final NodeRequests requests;
    private final Leaders leaders;
    private final SecureRandom tokens = new SecureRandom();
    private final Map<QueueId, LinkedHashSet<CompletableFuture<Boolean>>> lines = new HashMap<>();
    private final Map<Watch, Integer> watchLanes = new HashMap<>();

    QueueFetches(NodeRequests requests) {
        this.requests = requests;
        this.leaders = new Leaders(requests::image);
    }

    private Map<NodeAddress, List<Integer>> byLeader(TopicImage topic, List<Rejected> errors) {
        Map<NodeAddress, List<Integer>> found = new HashMap<>();
        for (PartitionImage each : topic.partitions()) {
            leaders.of(new TopicPartition(topic.name(), each.partition()))
                    .accept(
                            leader ->
                                    found.computeIfAbsent(leader.address(), _ -> new ArrayList<>())
                                            .add(each.partition()),
                            errors::add);
        }
        return found;
    }

    /**
     * Returns the records of the first leader that has any. It is empty only if all partitions are.
     *
     * @param onMissing runs if the queue does not exist in some partition
     */
    CompletableFuture<Answer<Received>> acquire(Wish wish, Runnable onMissing) {
        List<Rejected> errors = new CopyOnWriteArrayList<>();
        var order = new ArrayList<>(byLeader(wish.topic, errors).entrySet());
        Collections.rotate(order, ThreadLocalRandom.current().nextInt());
        var result = CompletableFuture.completedFuture(Received.NOTHING);
        for (var leader : order) {
            result =
                    result.thenCompose(found ->
                            found.parts().isEmpty()
                                    ? acquire(wish, leader.getKey(), leader.getValue(), errors)
                                    : CompletableFuture.completedFuture(found));
        }
        return result.thenApply(found -> {
            if (errors.stream().anyMatch(each -> each.reason() == Rejection.GROUP_ID_NOT_FOUND)) {
                onMissing.run();
            }
            return found.parts().isEmpty() && !errors.isEmpty()
                    ? Answer.refused(errors.getFirst())
                    : Answer.of(found);
        });
    }

    private CompletableFuture<Received> acquire(
            Wish wish, NodeAddress leader, List<Integer> partitions, List<Rejected> errors) {
        long token = tokens.nextLong();
        var request =
                request(new QueueId(wish.group, wish.topic.id()), partitions, token, wish.lockMs)
                        .setMaxRecords(wish.recordsMax)
                        .setMaxBytes(wish.bytesMax);
        return requests.send(
                        leader,
                        WireQueueLeaders.lane(wish.group, wish.topic.id()),
                        request,
                        WireQueueLeaders.TIMEOUT_MS,
                        ShareFetchResponseData.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        Refusals.unreachable(failure, "the leader").accept(_ -> {}, errors::add);
                        return Received.NOTHING;
                    }
                    note(response.errorCode(), response.errorMessage(), errors);
                    List<Received.Part> parts = new ArrayList<>();
                    response.responses()
                            .forEach(topic ->
                                    topic.partitions()
                                            .forEach(data -> {
                                                note(data.errorCode(), data.errorMessage(), errors);
                                                if (!data.acquiredRecords().isEmpty()) {
                                                    parts.add(part(wish, token, data));
                                                }
                                            }));
                    return new Received(parts, response.acquisitionLockTimeoutMs());
                });
    }

    private static void note(short code, @Nullable String message, List<Rejected> errors) {
        if (Refusals.isError(code)) {
            Refusals.of(code, message, "receiving").accept(_ -> {}, errors::add);
        }
    }

    private static Received.Part part(
            Wish wish, long token, ShareFetchResponseData.PartitionData data) {
        int partition = data.partitionIndex();
        List<Received.Job> jobs = new ArrayList<>();
        for (var range : data.acquiredRecords()) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                jobs.add(
                        new Received.Job(
                                new Receipt(wish.topic.id(), partition, offset, token)
                                        .encode(wish.group),
                                partition,
                                offset,
                                range.deliveryCount()));
            }
        }
        var batches =
                new PartitionReader.Fetched(((MemoryRecords) data.records()).buffer(), -1, -1);
        return new Received.Part(
                jobs,
                new Read.Records(
                        new TopicPartition(wish.topic.name(), partition),
                        batches,
                        jobs.getFirst().offset(),
                        jobs.getLast().offset() + 1));
    }

    private static ShareFetchRequestData request(
            QueueId queue, List<Integer> partitions, long token, long lockMs) {
        var topic = new FetchTopic().setTopicId(Ids.wire(queue.topicId));
        partitions.forEach(
                each -> topic.partitions().add(new FetchPartition().setPartitionIndex(each)));
        var request =
                new ShareFetchRequestData()
                        .setGroupId(queue.group)
                        .setMemberId(QueueCommand.holder(token))
                        .setShareSessionEpoch(-1)
                        .setShareAcquireMode((byte) 1);
        request.topics().add(topic);
        return new SessionlessFetch(lockMs).addTo(request);
    }

    /** Completes when it is the caller's turn to try again, or after the time. */
    CompletableFuture<Boolean> awaitRecords(String group, UUID topicId, long waitMs) {
        var queue = new QueueId(group, topicId);
        var turn = new CompletableFuture<Boolean>();
        synchronized (this) {
            lines.computeIfAbsent(queue, _ -> new LinkedHashSet<>()).add(turn);
        }
        var unused = turn.whenComplete((_, _) -> leave(queue, turn));
        watch(queue);
        return Scheduler.SYSTEM.completeAfter(waitMs, turn, false);
    }

    private synchronized void leave(QueueId queue, CompletableFuture<Boolean> turn) {
        lines.computeIfPresent(
                queue, (_, line) -> line.remove(turn) && line.isEmpty() ? null : line);
    }

    private void watch(QueueId queue) {
        TopicImage topic = requests.image().topic(queue.topicId);
        if (topic == null) {
            return;
        }
        byLeader(topic, new ArrayList<>())
                .forEach((leader, partitions) -> {
                    var watch = new Watch(queue, leader);
                    Integer lane = begin(watch);
                    if (lane != null) {
                        var request =
                                request(queue, partitions, 0, QueueCommand.BY_SETTING)
                                        .setMaxWaitMs(WATCH_MS);
                        var unused =
                                requests.send(
                                                leader,
                                                lane,
                                                request,
                                                WATCH_MS + WireQueueLeaders.TIMEOUT_MS,
                                                ShareFetchResponseData.class)
                                        .whenComplete((response, _) -> {
                                            boolean hasFailed =
                                                    response == null
                                                            || response.errorCode() != 0
                                                            || response.responses().stream()
                                                                    .flatMap(each ->
                                                                            each
                                                                                    .partitions()
                                                                                    .stream())
                                                                    .anyMatch(each ->
                                                                            each.errorCode() != 0);
                                            var ended =
                                                    Scheduler.SYSTEM
                                                            .completeAfter(
                                                                    hasFailed ? RETRY_MS : 0,
                                                                    new CompletableFuture<>(),
                                                                    watch)
                                                            .thenAcceptAsync(
                                                                    this::onWatched,
                                                                    Scheduler.SYSTEM);
                                        });
                    }
                });
    }

    /** A connection that no other watch uses; null if this watch is running or not needed. */
    private synchronized @Nullable Integer begin(Watch watch) {
        if (watchLanes.containsKey(watch) || !lines.containsKey(watch.queue)) {
            return null;
        }
        Set<Integer> used = new HashSet<>(watchLanes.values());
        int lane =
                IntStream.iterate(FIRST_WATCH_LANE, each -> each + 1)
                        .filter(each -> !used.contains(each))
                        .findFirst()
                        .orElseThrow();
        watchLanes.put(watch, lane);
        return lane;
    }

    private void onWatched(Watch watch) {
        CompletableFuture<Boolean> first;
        synchronized (this) {
            watchLanes.remove(watch);
            var line = lines.get(watch.queue);
            first = line == null ? null : line.getFirst();
        }
        if (first != null) {
            first.complete(true);
        }
        watch(watch.queue);
    }
}
