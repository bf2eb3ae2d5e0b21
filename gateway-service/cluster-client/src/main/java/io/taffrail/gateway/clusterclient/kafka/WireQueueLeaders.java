package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.protocol.wire.QueueCommandResponse;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends one QueueCommand request to each broker that leads some of the partitions. */
final class WireQueueLeaders implements QueueLeaders {

    static final int TIMEOUT_MS = 15_000;

    private static final long RETRY_FOR_MS = 8_000;
    private static final Backoff BACKOFF = new Backoff(25, 200);

    private final NodeRequests requests;
    private final Leaders leaders;

    WireQueueLeaders(NodeRequests requests) {
        this.requests = requests;
        this.leaders = new Leaders(requests::image);
    }

    static Lane lane(String group, UUID topicId) {
        return LanePurpose.QUEUE.laneOf(Objects.hash(group, topicId));
    }

    static long stopwatchMs() {
        return Clock.system().stopwatchMs();
    }

    /** Repeats the step for a few seconds while its result is transient. */
    static <T> CompletableFuture<T> retried(
            Supplier<CompletableFuture<T>> step, Predicate<T> isTransient) {
        return retried(step, isTransient, 1, stopwatchMs() + RETRY_FOR_MS);
    }

    private static <T> CompletableFuture<T> retried(
            Supplier<CompletableFuture<T>> step,
            Predicate<T> isTransient,
            int attempt,
            long deadlineMs) {
        return step.get()
                .thenCompose(result ->
                        isTransient.test(result) && stopwatchMs() < deadlineMs
                                ? Scheduler.SYSTEM.after(
                                        BACKOFF.delayMs(attempt),
                                        () -> retried(step, isTransient, attempt + 1, deadlineMs))
                                : CompletableFuture.completedFuture(result));
    }

    static boolean isTransient(@Nullable Rejection error) {
        return error != null
                && error.reason().isRetriable()
                && error.reason() != ErrorCode.THROTTLING_QUOTA_EXCEEDED;
    }

    @Override
    public CompletableFuture<List<QueueResult>> send(QueueCommand command) {
        QueueResult[] results = new QueueResult[command.items().size()];
        Arrays.fill(
                results,
                QueueResult.failed(ErrorCode.NETWORK_EXCEPTION, "the leader returned no result"));
        return retried(
                        () -> attempt(command, results),
                        _ ->
                                requests.image().topic(command.topicId()) != null
                                        && Arrays.stream(results)
                                                .anyMatch(each -> isTransient(each.error())))
                .thenApply(_ -> List.of(results));
    }

    private CompletableFuture<Void> attempt(QueueCommand command, QueueResult[] results) {
        TopicImage topic = requests.image().topic(command.topicId());
        Map<NodeAddress, Map<Integer, Leader>> byLeader = new HashMap<>();
        for (int i = 0; i < results.length; i++) {
            int at = i;
            if (isTransient(results[at].error())) {
                CallResult<Leader> leader =
                        topic == null
                                ? CallResult.failure(
                                        ErrorCode.UNKNOWN_TOPIC_ID, "the topic was deleted")
                                : leaders.of(
                                        new TopicPartition(
                                                topic.name(), command.items().get(at).partition()));
                leader.accept(
                        found ->
                                byLeader.computeIfAbsent(found.address(), _ -> new TreeMap<>())
                                        .put(at, found),
                        why -> results[at] = QueueResult.failed(why));
            }
        }
        List<CompletableFuture<?>> running = new ArrayList<>();
        byLeader.forEach((address, led) -> {
            List<Integer> places = List.copyOf(led.keySet());
            List<Item> items = places.stream().map(command.items()::get).toList();
            running.add(
                    requests.during(Leaders.duty(led.values()))
                            .send(
                                    address,
                                    lane(command.group(), command.topicId()),
                                    new QueueCommandRequest(command.with(items)),
                                    TIMEOUT_MS,
                                    QueueCommandResponse.class)
                            .handle((response, failure) -> {
                                for (int i = 0; i < places.size(); i++) {
                                    results[places.get(i)] =
                                            response != null
                                                    ? response.results().get(i)
                                                    : CallErrors.<QueueResult>unreachable(
                                                                    failure, "the leader")
                                                            .fold(
                                                                    Function.identity(),
                                                                    QueueResult::failed);
                                }
                                return null;
                            }));
        });
        return CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new));
    }
}
