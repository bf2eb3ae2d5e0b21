package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.wire.ChangedTopicsRequest;
import io.taffrail.protocol.wire.ChangedTopicsResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the topics whose offsets may have changed since the last call, with one request to each
 * broker. One call at a time.
 */
public final class TopicChanges implements Supplier<CompletableFuture<Predicate<String>>> {

    /** A frozen broker must not delay the groups that read from the others. */
    private static final long WAIT_MS = 500;

    private final ClusterMetadata metadata;
    private final BrokerProbe brokers;
    private MetadataImage known = MetadataImage.EMPTY;
    private Map<Integer, ChangedTopicsRequest> cursors = Map.of();

    public TopicChanges(ClusterMetadata metadata, BrokerProbe brokers) {
        this.metadata = metadata;
        this.brokers = brokers;
    }

    /** Selects every topic if a broker does not respond. */
    @Override
    public CompletableFuture<Predicate<String>> get() {
        MetadataImage image = metadata.image();
        if (image.rulesLevel() < RulesLevels.CHANGE_POLLS) {
            return CompletableFuture.completedFuture(_ -> true);
        }
        Map<Integer, CompletableFuture<Optional<ChangedTopicsResponse>>> polls = new HashMap<>();
        image.brokers().forEach(broker -> polls.put(broker.id(), poll(broker.id())));
        return CompletableFuture.allOf(polls.values().toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(_ -> advance(image, polls));
    }

    private CompletableFuture<Optional<ChangedTopicsResponse>> poll(int broker) {
        return Scheduler.SYSTEM.completeAfter(
                WAIT_MS,
                brokers.changedTopics(
                                broker, cursors.getOrDefault(broker, ChangedTopicsRequest.ALL))
                        .handle((result, _) ->
                                result instanceof CallResult.Success<ChangedTopicsResponse> given
                                        ? Optional.of(given.value())
                                        : Optional.empty()),
                Optional.empty());
    }

    private Predicate<String> advance(
            MetadataImage image,
            Map<Integer, CompletableFuture<Optional<ChangedTopicsResponse>>> polls) {
        // No broker reports the partitions that have lost their leader.
        Set<String> changed = new HashSet<>(image.topicsDifferingFrom(known));
        Map<Integer, ChangedTopicsRequest> next = new HashMap<>();
        polls.forEach((broker, poll) ->
                poll.join()
                        .ifPresent(response -> {
                            changed.addAll(response.topics());
                            next.put(broker, response.next());
                        }));
        boolean isComplete = next.size() == polls.size() && next.keySet().equals(cursors.keySet());
        known = image;
        cursors = next;
        return isComplete ? changed::contains : _ -> true;
    }
}
