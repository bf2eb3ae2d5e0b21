package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.topology.TopologyPlan;
import io.taffrail.protocol.access.TopicAccessRules;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Requester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Creates the repartition and changelog topics of streams groups, as the member that needs them.
 * Thread-safe.
 */
public final class StreamsTopicCreation {
    /** The next heartbeat creates the rest. */
    private static final int TOPICS_AT_ONCE = 100;

    /** See {@code TopicCreation.createConfigured}. */
    public interface Creator {
        CompletableFuture<Optional<String>> create(
                List<CreatableTopic> topics, Requester requester);
    }

    private final Creator creator;
    private final Map<String, CompletableFuture<Optional<String>>> inFlight =
            new ConcurrentHashMap<>();

    StreamsTopicCreation(Creator creator) {
        this.creator = creator;
    }

    /** Completes with the reason of a failure. The members of a group share one request. */
    CompletableFuture<Optional<String>> create(
            String groupId, TopologyPlan plan, Exchange exchange) {
        List<CreatableTopic> topics = plan.missingTopics().limit(TOPICS_AT_ONCE).toList();
        for (CreatableTopic topic : topics) {
            Optional<String> denial = TopicAccessRules.creationDenial(exchange.access(), topic);
            if (denial.isPresent()) {
                exchange.recordDenial();
                return CompletableFuture.completedFuture(denial);
            }
        }
        var creation =
                inFlight.computeIfAbsent(
                        groupId, _ -> creator.create(topics, exchange.requester()));
        return creation.whenComplete((_, _) -> inFlight.remove(groupId, creation));
    }
}
