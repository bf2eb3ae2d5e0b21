package io.taffrail.protocol.api;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.LetterCase;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicNames;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.protocol.access.AuthorizedOperations;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.KeyedLists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Metadata 0–13 (KIP-516 topic ids, KIP-1102 rebootstrap). Creates unknown topics when allowed. */
public final class MetadataHandler implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataHandler.class);
    private static final ApiRange RANGE = ApiRange.of(ApiKeys.METADATA, 0, 13);

    private final Supplier<MetadataImage> images;
    private final Function<MetadataImage, EffectiveConfigs> configs;
    private final TopicCreation creation;
    private final BiConsumer<Exchange, MetadataResponseData> responder;
    private final LoopbackAdvice advice = new LoopbackAdvice();
    private final AtomicReference<String> loggedCollision = new AtomicReference<>("");

    /**
     * @param configs this node's effective configuration
     */
    public MetadataHandler(
            Supplier<MetadataImage> images,
            Function<MetadataImage, EffectiveConfigs> configs,
            TopicCreation creation) {
        this(images, configs, creation, Exchange::respond);
    }

    /**
     * @param responder sends the response, and may correct it first
     */
    public MetadataHandler(
            Supplier<MetadataImage> images,
            Function<MetadataImage, EffectiveConfigs> configs,
            TopicCreation creation,
            BiConsumer<Exchange, MetadataResponseData> responder) {
        this.responder = responder;
        this.images = images;
        this.configs = configs;
        this.creation = creation;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(MetadataRequestData.class);
        MetadataImage image = images.get();
        Set<String> missing = missing(exchange.version(), request, image);
        missing.removeIf(WebhookTopics::hasPrefix);
        Set<String> schedules = takeSchedules(missing, image, exchange.access());
        if (!missing.isEmpty()
                && !configs.apply(image).brokerBoolean(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE)) {
            missing.clear();
        }
        Map<String, Errors> denied = denied(missing, image, exchange.access());
        missing.removeAll(denied.keySet());
        if (missing.isEmpty() && schedules.isEmpty()) {
            responder.accept(exchange, buildResponse(exchange, request, image, denied));
        } else {
            (missing.isEmpty()
                            ? CompletableFuture.<Void>completedFuture(null)
                            : creation.create(missing, exchange.requester()))
                    .thenCompose(_ ->
                            schedules.isEmpty()
                                    ? CompletableFuture.<Void>completedFuture(null)
                                    : creation.create(schedules))
                    .whenComplete((done, failure) ->
                            responder.accept(
                                    exchange,
                                    buildResponse(exchange, request, images.get(), denied)));
        }
    }

    /**
     * A schedule is part of its topic, so this node creates it for any client that may write.
     *
     * @param missing each schedule in it is replaced by its topic, if that is missing too
     * @return the schedules to create
     */
    private static Set<String> takeSchedules(
            Set<String> missing, MetadataImage image, Access access) {
        Set<String> schedules = new LinkedHashSet<>();
        for (String name : List.copyOf(missing)) {
            if (ScheduleTopics.hasPrefix(name)) {
                missing.remove(name);
                String target = ScheduleTopics.targetOf(name);
                if (ScheduleTopics.rejection(image, target) == null
                        && access.allows(Operation.WRITE, ResourceKind.TOPIC, target)) {
                    schedules.add(name);
                    if (image.topic(target) == null) {
                        missing.add(target);
                    }
                }
            }
        }
        return schedules;
    }

    /** The missing topics that the caller may not create. Automatic creation requires CREATE. */
    private Map<String, Errors> denied(Set<String> missing, MetadataImage image, Access access) {
        Map<String, Errors> denied = new LinkedHashMap<>();
        for (String topic : missing) {
            boolean isAllowed =
                    access.allowsOnCluster(Operation.CREATE)
                            || access.allows(Operation.CREATE, ResourceKind.TOPIC, topic);
            if (!isAllowed) {
                denied.put(topic, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (LetterCase.collision(image, topic).orElse(null) instanceof String why) {
                denied.put(topic, Errors.INVALID_TOPIC_EXCEPTION);
                // The response has no field for a message, and clients repeat the request.
                if (!why.equals(loggedCollision.getAndSet(why))) {
                    LOG.warn("cannot create a topic automatically: {}", why);
                }
            }
        }
        return denied;
    }

    private static Set<String> missing(
            short version, MetadataRequestData request, MetadataImage image) {
        Set<String> names = new LinkedHashSet<>();
        // Before version 4 a client cannot disable automatic creation.
        boolean mayCreate = version < 4 || request.allowAutoTopicCreation();
        if (mayCreate && request.topics() != null) {
            for (MetadataRequestTopic topic : request.topics()) {
                boolean isMissing = topic.name() != null && image.topic(topic.name()) == null;
                if (isMissing && TopicNames.violation(topic.name()).isEmpty()) {
                    names.add(topic.name());
                }
            }
        }
        return names;
    }

    private MetadataResponseData buildResponse(
            Exchange exchange,
            MetadataRequestData request,
            MetadataImage image,
            Map<String, Errors> denied) {
        short version = exchange.version();
        List<Listeners.Reachable> reachable = Listeners.reachable(image, exchange.listener());
        advice.onAdvertised(exchange.peer().getAddress(), reachable);
        var response =
                new MetadataResponseData()
                        .setClusterId(image.clusterId())
                        .setControllerId(Listeners.controllerId(reachable));
        for (Listeners.Reachable node : reachable) {
            response.brokers()
                    .add(
                            new MetadataResponseBroker()
                                    .setNodeId(node.node().id())
                                    .setHost(node.endpoint().host())
                                    .setPort(node.endpoint().port())
                                    .setRack(node.node().rack()));
        }
        // An empty list means all topics in version 0; later versions use null.
        boolean all = request.topics() == null || (version == 0 && request.topics().isEmpty());
        // The table grows slowly with numbered names, and does so at its last expected element.
        int count = all ? image.topics().size() : request.topics().size();
        response.setTopics(new MetadataResponseTopicCollection(count + 1));
        if (all) {
            for (TopicImage topic : image.topics()) {
                // A pattern subscription of librdkafka would include companions.
                if (Companion.of(topic) == null || exchange.skipsInternalTopics()) {
                    response.topics().add(describe(topic, image));
                }
            }
        } else {
            for (MetadataRequestTopic topic : request.topics()) {
                response.topics().add(describe(topic, image, request.topics().size()));
            }
        }
        for (var entry : denied.entrySet()) {
            Stream.of(entry.getKey(), ScheduleTopics.of(entry.getKey()))
                    .map(response.topics()::find)
                    .filter(Objects::nonNull)
                    .forEach(each -> each.setErrorCode(entry.getValue().code()));
        }
        addAuthorizedOperations(request, response, exchange.access());
        return response;
    }

    /** Only the versions that can request the operations have a response field for them. */
    private static void addAuthorizedOperations(
            MetadataRequestData request, MetadataResponseData response, Access access) {
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(access));
        }
        if (request.includeTopicAuthorizedOperations()) {
            response.topics().stream()
                    .filter(topic -> topic.name() != null)
                    .forEach(topic ->
                            topic.setTopicAuthorizedOperations(
                                    AuthorizedOperations.ofTopic(access, topic.name())));
        }
    }

    private static MetadataResponseTopic describe(
            MetadataRequestTopic requested, MetadataImage image, int listLength) {
        boolean byId = !requested.topicId().equals(Uuid.ZERO_UUID);
        TopicImage topic =
                byId
                        ? image.topic(WireIds.java(requested.topicId()))
                        : image.topic(requested.name());
        if (topic != null) {
            return describe(topic, image);
        }
        var missing = new MetadataResponseTopic().setTopicId(requested.topicId());
        if (byId) {
            return missing.setName(KeyedLists.nameInResponse(null, requested.topicId(), listLength))
                    .setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        }
        boolean isInvalidName = TopicNames.violation(requested.name()).isPresent();
        return missing.setName(requested.name())
                .setErrorCode(
                        isInvalidName
                                ? Errors.INVALID_TOPIC_EXCEPTION.code()
                                : Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private static MetadataResponseTopic describe(TopicImage topic, MetadataImage image) {
        var described =
                new MetadataResponseTopic()
                        .setName(topic.name())
                        .setTopicId(WireIds.wire(topic.id()))
                        .setIsInternal(topic.internal());
        for (PartitionImage partition : topic.partitions()) {
            Errors error = partition.hasLeader() ? Errors.NONE : Errors.LEADER_NOT_AVAILABLE;
            described
                    .partitions()
                    .add(
                            new MetadataResponsePartition()
                                    .setErrorCode(error.code())
                                    .setPartitionIndex(partition.partition())
                                    .setLeaderId(partition.leader())
                                    .setLeaderEpoch(partition.leaderEpoch())
                                    .setReplicaNodes(partition.replicas())
                                    .setIsrNodes(partition.isr())
                                    .setOfflineReplicas(offline(partition, image)));
        }
        return described;
    }

    static List<Integer> offline(PartitionImage partition, MetadataImage image) {
        List<Integer> offline = new ArrayList<>();
        for (int replica : partition.replicas()) {
            var node = image.node(replica);
            if (node == null || node.fenced()) {
                offline.add(replica);
            }
        }
        return offline;
    }
}
