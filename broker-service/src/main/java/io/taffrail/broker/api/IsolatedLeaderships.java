package io.taffrail.broker.api;

import io.taffrail.broker.partition.LastContacts;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps a broker from naming itself as the leader of partitions whose clients it rejects (decision
 * 29). It cannot tell its own isolation from the loss of all other nodes, so it keeps the clients
 * that it can still serve.
 */
record IsolatedLeaderships(int nodeId, LastContacts contacts, ControllerLink link) {

    /**
     * The connection may also carry records, and librdkafka backs off from a broker that
     * disconnects it within 10 s.
     */
    private static final long CONNECTED_NS_MIN = 11_000_000_000L;

    void respond(Exchange exchange, MetadataResponseData response) {
        if (!link.isServing() && withdraw(response)) {
            sendAway(exchange, response);
        } else {
            exchange.respond(response);
        }
    }

    /** Handles FindCoordinator while this node is isolated. */
    void findCoordinator(Exchange exchange, ApiHandler lookup) {
        if (servesCoordinatorOf(exchange)) {
            lookup.handle(exchange);
            return;
        }
        ApiMessage rejection =
                KafkaErrorResponse.of(
                        ApiKeys.FIND_COORDINATOR,
                        exchange.version(),
                        exchange.request(ApiMessage.class),
                        Errors.COORDINATOR_NOT_AVAILABLE);
        sendAway(exchange, Objects.requireNonNull(rejection));
    }

    /** After an error alone, Kafka's clients would keep asking on the same connection. */
    private void sendAway(Exchange exchange, ApiMessage response) {
        if (exchange.receivedNs() - exchange.sentAfterNs() < CONNECTED_NS_MIN && servesAny()) {
            exchange.respond(response);
        } else {
            exchange.respondLast(response);
        }
    }

    /**
     * Returns whether this broker has withdrawn as a leader, and leads nothing else in the
     * response.
     */
    private boolean withdraw(MetadataResponseData response) {
        boolean hasWithdrawn = false;
        boolean leadsAny = false;
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.leaderId() == nodeId
                        && contacts.isLikelyDeposed(nodeId, partition.isrNodes())) {
                    partition
                            .setLeaderId(PartitionImage.NO_LEADER)
                            .setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
                    hasWithdrawn = true;
                }
                leadsAny |= partition.leaderId() == nodeId;
            }
        }
        return hasWithdrawn && !leadsAny;
    }

    /**
     * Whether this broker still serves the state of a group or transaction that the client looks
     * for.
     */
    private boolean servesCoordinatorOf(Exchange exchange) {
        var request = exchange.request(FindCoordinatorRequestData.class);
        TopicImage topic =
                link.image()
                        .topic(
                                request.keyType() == CoordinatorPartitioner.TRANSACTION
                                        ? CoordinatedTopics.TRANSACTION_STATE
                                        : CoordinatedTopics.CONSUMER_OFFSETS);
        List<String> keys =
                request.coordinatorKeys().isEmpty()
                        ? List.of(request.key())
                        : request.coordinatorKeys();
        return topic != null
                && keys.stream()
                        .map(key ->
                                topic.partitions()
                                        .get(
                                                CoordinatorPartitioner.partitionOf(
                                                        key, topic.partitions().size())))
                        .anyMatch(this::serves);
    }

    private boolean servesAny() {
        return link.image().topics().stream()
                .anyMatch(topic -> topic.partitions().stream().anyMatch(this::serves));
    }

    private boolean serves(PartitionImage partition) {
        return partition.leader() == nodeId && !contacts.isLikelyDeposed(nodeId, partition.isr());
    }
}
