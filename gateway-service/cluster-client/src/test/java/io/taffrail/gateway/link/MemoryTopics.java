package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Topics in memory, with a log for each partition. */
abstract class MemoryTopics extends MemoryMetadata implements ClusterAdmin {

    final ConcurrentHashMap<TopicPartition, MemoryLog> logs = new ConcurrentHashMap<>();
    private final ArrayDeque<ErrorCode> nextChangeRejections = new ArrayDeque<>();

    public void addTopic(String name, int partitions) {
        addTopic(name, partitions, List.of(1));
    }

    /** Broker 1 stores the logs, regardless of the listed replicas. */
    public void addTopic(String name, int partitions, List<Integer> replicas) {
        List<PartitionImage> images = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            PartitionImage created = PartitionImage.created(i, replicas, replicas);
            boolean isCoordinated = name.equals(CoordinatedTopics.TRANSACTION_STATE);
            images.add(
                    isCoordinated ? created.withCoordinator(NodeRole.FIRST_GATEWAY_ID) : created);
            logs.put(new TopicPartition(name, i), new MemoryLog());
        }
        apply(
                new MetadataEvent.TopicCreated(
                        new TopicImage(UUID.randomUUID(), name, name.startsWith("__"), images)));
    }

    /** Rejects the next change of settings. */
    public synchronized void rejectNextChange(ErrorCode reason) {
        nextChangeRejections.add(reason);
    }

    @Override
    public synchronized CompletableFuture<CallResult<Done>> createTopic(
            NewTopic topic, boolean validateOnly) {
        if (decided().topic(topic.name()) != null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.TOPIC_ALREADY_EXISTS,
                            "topic " + topic.name() + " already exists"));
        }
        if (!validateOnly) {
            int placed = topic.assignments().size();
            addTopic(topic.name(), Math.max(1, placed == 0 ? topic.partitionCount() : placed));
            topic.configs()
                    .forEach((name, value) ->
                            apply(
                                    new MetadataEvent.ConfigChanged(
                                            ConfigResource.topic(topic.name()), name, value)));
        }
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteTopic(TopicImage topic, boolean validateOnly) {
        if (decided().topic(topic.id()) == null) {
            return unknown(topic.name());
        }
        return validateOnly
                ? CompletableFuture.completedFuture(CallResult.of(Done.DONE))
                : deleteTopic(topic.name());
    }

    public CompletableFuture<CallResult<Done>> deleteTopic(String name) {
        TopicImage topic = decided().topic(name);
        if (topic == null) {
            return unknown(name);
        }
        apply(new MetadataEvent.TopicDeleted(topic.id(), name));
        logs.keySet().removeIf(key -> key.topic().equals(name));
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<CallResult<Done>> createPartitions(
            String name, int totalCount, boolean validateOnly) {
        TopicImage topic = decided().topic(name);
        if (topic == null) {
            return unknown(name);
        }
        if (validateOnly) {
            return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
        }
        List<PartitionImage> added = new ArrayList<>();
        for (int i = topic.partitions().size(); i < totalCount; i++) {
            added.add(PartitionImage.created(i, List.of(1), List.of(1)));
            logs.put(new TopicPartition(name, i), new MemoryLog());
        }
        apply(new MetadataEvent.PartitionsAdded(topic.id(), added));
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
        if (validateOnly) {
            return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
        }
        ErrorCode rejection;
        synchronized (this) {
            rejection = nextChangeRejections.poll();
        }
        if (rejection != null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(rejection, "refused by the test"));
        }
        changes.forEach(change ->
                apply(new MetadataEvent.ConfigChanged(resource, change.name(), change.value())));
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    private static <T> CompletableFuture<CallResult<T>> unknown(String topic) {
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        new Rejection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "no topic " + topic)));
    }
}
