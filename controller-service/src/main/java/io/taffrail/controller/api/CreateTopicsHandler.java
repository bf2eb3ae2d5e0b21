package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.CreatedTopic;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.balance.DefaultReplicas;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.ConfigValue;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * CreateTopics 2–7 (KIP-4; KIP-464: -1 selects the defaults; KIP-525: the response includes the
 * settings; KIP-516: and the topic id). Each topic is decided independently.
 */
final class CreateTopicsHandler implements ApiHandler {

    private static final int NOT_A_BROKER = -1;

    /** The first version whose clients understand the quota error (KIP-599). */
    private static final int QUOTA_ERRORS_FROM = 6;

    private final Proposer proposer;
    private final Mutations mutations;
    private final Map<String, String> defaults;

    /**
     * @param defaults the broker settings that apply unless they were changed at run time
     */
    CreateTopicsHandler(Proposer proposer, Mutations mutations, Map<String, String> defaults) {
        this.proposer = proposer;
        this.mutations = mutations;
        this.defaults = defaults;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.CREATE_TOPICS, 2, 7);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(CreateTopicsRequestData.class);
        Set<String> repeated = repeated(request);
        Mutations.OfRequest requestMutations = mutations.of(exchange, QUOTA_ERRORS_FROM);
        var creations = new LinkedHashMap<String, Creation>();
        for (CreatableTopic topic : request.topics()) {
            creations.computeIfAbsent(
                    topic.name(),
                    name ->
                            repeated.contains(name)
                                    ? rejected("topic %s is listed more than once", name)
                                    : create(
                                            topic,
                                            request,
                                            requestMutations,
                                            exchange.isFromNode()));
        }
        Proposer.whenAll(
                creations.values().stream().map(Creation::reply).toList(),
                () ->
                        exchange.respond(
                                response(request.validateOnly(), creations)
                                        .setThrottleTimeMs(requestMutations.throttleMs())));
    }

    /**
     * A requested topic.
     *
     * @param configs the overrides that the topic has, or would have
     */
    private record Creation(CompletableFuture<CommandReply> reply, Map<String, String> configs) {}

    private Creation create(
            CreatableTopic topic,
            CreateTopicsRequestData request,
            Mutations.OfRequest requestMutations,
            boolean isFromNode) {
        var effective = new EffectiveConfigs(proposer.image(), NOT_A_BROKER, defaults);
        boolean isAssigned = !topic.assignments().isEmpty();
        if (isAssigned && (topic.numPartitions() != -1 || topic.replicationFactor() != -1)) {
            return rejected(
                    "topic %s has both a replica assignment and a partition count or replication factor: specify"
                            + " only one",
                    topic.name());
        }
        var configs = new TreeMap<String, String>();
        for (var config : topic.configs()) {
            if (config.value() == null) {
                return rejected(
                        ErrorCode.INVALID_CONFIG,
                        "%s has no value: specify one, or omit the setting",
                        config.name());
            }
            configs.put(config.name(), TopicConfigs.all().canonical(config.name(), config.value()));
        }
        // A backup of a standby cluster has these settings, but no mirror writes its restored
        // topics.
        if (configs.containsKey(BackupConfigs.IN_PROGRESS)) {
            configs.keySet().removeAll(MirrorConfigs.NAMES);
        }
        if (!isFromNode
                && !MirrorConfigs.isCopying(configs)
                && WebhookTopics.writeRejection(proposer.image(), topic.name())
                        instanceof Rejection why) {
            return rejected(why.reason(), "%s", why.message());
        }
        var absent = CreationDefaults.of(topic.name(), configs, effective, proposer.image());
        absent.configs().forEach(configs::putIfAbsent);
        List<List<Integer>> assignment = assignment(topic);
        if (isAssigned && assignment.isEmpty()) {
            return rejected(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "the assignment of topic %s must list consecutive partitions starting at 0",
                    topic.name());
        }
        int replicas =
                topic.replicationFactor() == -1
                        ? absent.replicationFactor()
                        : topic.replicationFactor();
        var command =
                new CreateTopic(
                        topic.name(),
                        topic.numPartitions() == -1 ? absent.partitions() : topic.numPartitions(),
                        replicas,
                        assignment,
                        configs,
                        !isAssigned && followsBrokers(topic, replicas, configs));
        var reply = requestMutations.submit(command, request.timeoutMs(), request.validateOnly());
        boolean isChosenHere = topic.replicationFactor() == -1 && !isAssigned;
        return new Creation(isChosenHere ? reply.thenApply(absent::explained) : reply, configs);
    }

    /** Nodes, restores and mirrors specify a factor, but limit it to the number of brokers. */
    private boolean followsBrokers(
            CreatableTopic topic, int replicas, Map<String, String> configs) {
        MetadataImage image = proposer.image();
        if (image.rulesLevel() < RulesLevels.SAFE_DEFAULTS || replicas >= DefaultReplicas.FACTOR) {
            return false;
        }
        boolean isCopy =
                configs.containsKey(BackupConfigs.IN_PROGRESS)
                        || configs.containsKey(MirrorConfigs.IN_PROGRESS);
        return topic.replicationFactor() == -1
                || StateTopics.contains(topic.name())
                || (isCopy && replicas == DefaultReplicas.possible(image));
    }

    /** The replicas of each partition, or empty if partitions are missing. */
    private static List<List<Integer>> assignment(CreatableTopic topic) {
        var byPartition = new TreeMap<Integer, List<Integer>>();
        for (CreatableReplicaAssignment assigned : topic.assignments()) {
            byPartition.put(assigned.partitionIndex(), assigned.brokerIds());
        }
        boolean isWithoutGaps =
                !byPartition.isEmpty()
                        && byPartition.firstKey() == 0
                        && byPartition.lastKey() == byPartition.size() - 1;
        return isWithoutGaps ? List.copyOf(byPartition.values()) : List.of();
    }

    private CreateTopicsResponseData response(
            boolean validateOnly, Map<String, Creation> creations) {
        var response = new CreateTopicsResponseData();
        // The topics of a large request mostly have the same settings.
        var configsByOverrides = new HashMap<Map<String, String>, List<CreatableTopicConfigs>>();
        for (var responded : creations.entrySet()) {
            String name = responded.getKey();
            CommandReply reply = responded.getValue().reply().join();
            ResponseError error = ResponseError.of(reply);
            var result =
                    new CreatableTopicResult()
                            .setName(name)
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message());
            if (reply instanceof CreatedTopic made) {
                Map<String, String> own = responded.getValue().configs();
                result.setNumPartitions(made.partitions())
                        .setReplicationFactor((short) made.replicationFactor())
                        .setConfigs(
                                StateTopics.contains(name) || Companion.isReserved(name)
                                        ? configs(name, own)
                                        : configsByOverrides.computeIfAbsent(
                                                own, _ -> configs(name, own)));
                if (!validateOnly) {
                    result.setTopicId(KafkaUuids.wire(made.topicId()));
                }
            }
            response.topics().add(result);
        }
        return response;
    }

    private List<CreatableTopicConfigs> configs(String topic, Map<String, String> own) {
        var effective = new EffectiveConfigs(proposer.image(), NOT_A_BROKER, defaults);
        var configs = new ArrayList<CreatableTopicConfigs>();
        for (ConfigKey key : TopicConfigs.all().keys()) {
            ConfigValue value = effective.topicValue(topic, own, key);
            configs.add(
                    new CreatableTopicConfigs()
                            .setName(key.name())
                            .setValue(value.value())
                            .setConfigSource(sourceCode(value.source())));
        }
        return configs;
    }

    /** The code that Kafka's DescribeConfigs uses for the source. */
    private static byte sourceCode(ConfigSource source) {
        return (byte)
                switch (source) {
                    case TOPIC_OVERRIDE -> 1;
                    case GROUP_OVERRIDE -> 8;
                    case DYNAMIC_BROKER -> 2;
                    case DYNAMIC_ALL_BROKERS -> 3;
                    case STATIC_BROKER -> 4;
                    case DEFAULT -> 5;
                };
    }

    private static Set<String> repeated(CreateTopicsRequestData request) {
        Set<String> seen = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        for (CreatableTopic topic : request.topics()) {
            if (!seen.add(topic.name())) {
                repeated.add(topic.name());
            }
        }
        return repeated;
    }

    private static Creation rejected(String message, Object... values) {
        return rejected(ErrorCode.INVALID_REQUEST, message, values);
    }

    private static Creation rejected(ErrorCode reason, String message, Object... values) {
        return new Creation(
                CompletableFuture.completedFuture(Rejected.because(reason, message, values)),
                Map.of());
    }
}
