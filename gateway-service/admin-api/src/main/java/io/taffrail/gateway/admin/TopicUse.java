package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupAdmin.GroupStatus;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The records and consumers of a topic, for the plans that delete records.
 *
 * @param queues a rejection if the cluster has no queues
 */
public record TopicUse(
        PartitionReader reader, CallResult<WorkQueue.Directory> queues, Clock clock) {

    /** The names that the caller may describe, in order. A list is null if it is unknown. */
    record Readers(
            @Nullable List<String> groups,
            @Nullable List<String> queues,
            @Nullable List<String> webhooks,
            boolean areAllVisible) {

        List<Effect> effects() {
            List<Effect> effects = new ArrayList<>(Effect.ofReaders("consumer group", groups));
            effects.addAll(Effect.ofReaders("queue", queues));
            effects.addAll(Effect.ofReaders("webhook", webhooks));
            if (!areAllVisible) {
                effects.add(Effect.HIDDEN_READERS);
            }
            return effects;
        }
    }

    Readers readers(Cluster cluster, String topic) {
        Access access = cluster.caller().now();
        List<String> groups = groups(cluster.groupDirectory(), topic);
        List<String> shareGroups = shareGroups(access, topic);
        if (shareGroups == null) {
            return new Readers(groups, null, null, access.isUnlimited());
        }
        List<Webhook.Id> webhooks =
                cluster.image().access().webhooks().keySet().stream()
                        .filter(id -> id.topic().equals(topic))
                        .filter(id -> access.isUnlimited() || shareGroups.contains(id.group()))
                        .toList();
        return new Readers(
                groups,
                shareGroups.stream()
                        .filter(group ->
                                webhooks.stream().noneMatch(id -> id.group().equals(group)))
                        .toList(),
                webhooks.stream().map(Webhook.Id::name).toList(),
                access.isUnlimited());
    }

    private static @Nullable List<String> groups(GroupAdmin directory, String topic) {
        if (!(directory.list().join()
                instanceof CallResult.Success<List<GroupAdmin.Listed>>(var all))) {
            return null;
        }
        List<String> names = new ArrayList<>();
        List<String> listed = all.stream().map(GroupAdmin.Listed::group).toList();
        for (CallResult<GroupStatus> response : directory.statuses(listed).join().values()) {
            switch (response) {
                case CallResult.Success<GroupStatus>(GroupStatus group) -> {
                    if (reads(group, topic)) {
                        names.add(group.description().group());
                    }
                }
                case CallResult.Failure<GroupStatus>(Rejection why) -> {
                    if (why.reason() != ErrorCode.GROUP_ID_NOT_FOUND
                            && why.reason() != ErrorCode.GROUP_AUTHORIZATION_FAILED) {
                        return null;
                    }
                }
            }
        }
        return names.stream().sorted().toList();
    }

    private static boolean reads(GroupStatus group, String topic) {
        return Stream.concat(
                        group.committed().keySet().stream(),
                        group.description().members().stream()
                                .flatMap(member -> member.assigned().stream()))
                .anyMatch(partition -> partition.topic().equals(topic));
    }

    private @Nullable List<String> shareGroups(Access access, String topic) {
        if (!(queues instanceof CallResult.Success<WorkQueue.Directory>(var directory))) {
            return List.of();
        }
        return directory.list(access).join()
                        instanceof CallResult.Success<List<WorkQueue.Listed>>(var all)
                ? all.stream()
                        .filter(queue -> queue.topic().equals(topic))
                        .map(WorkQueue.Listed::group)
                        .sorted()
                        .toList()
                : null;
    }

    /** The number of offsets in each partition; null where it is unknown. */
    List<@Nullable Long> records(TopicImage topic) {
        return recordsBefore(List.of(topic), PartitionReader.LATEST);
    }

    /**
     * The number of offsets in each partition that are older than the given age; null where it is
     * unknown.
     */
    List<@Nullable Long> recordsOlderThan(List<TopicImage> topics, long ageMs) {
        return recordsBefore(topics, Math.max(0, clock.nowMs() - ageMs));
    }

    /**
     * The bytes of each partition on its leader and in object storage; null where it is unknown.
     * Uploaded records that are still local count twice.
     */
    static List<@Nullable Long> sizes(Cluster cluster, List<TopicImage> topics) {
        Map<Integer, CallResult<BrokerProbe.Storage>> leaders = new HashMap<>();
        List<@Nullable Long> sizes = new ArrayList<>();
        for (TopicImage topic : topics) {
            for (PartitionImage each : topic.partitions()) {
                if (each.hasLeader()
                        && leaders.computeIfAbsent(
                                        each.leader(), id -> cluster.brokers().storage(id).join())
                                instanceof CallResult.Success<BrokerProbe.Storage>(var storage)) {
                    var partition = new TopicPartition(topic.name(), each.partition());
                    sizes.add(
                            storage.logBytes().getOrDefault(partition, 0L)
                                    + cluster.image()
                                            .tier(topic.id(), each.partition())
                                            .sizeBytes());
                } else {
                    sizes.add(null);
                }
            }
        }
        return sizes;
    }

    /** As {@link #records}, for the offsets that are only in object storage. */
    List<@Nullable Long> remoteRecords(TopicImage topic) {
        return recordsBefore(List.of(topic), PartitionReader.EARLIEST_LOCAL);
    }

    private List<@Nullable Long> recordsBefore(List<TopicImage> topics, long timestampMs) {
        // A request for an offline partition would wait for its timeout.
        List<TopicPartition> online = new ArrayList<>();
        List<@Nullable Long> counts = new ArrayList<>();
        for (TopicImage topic : topics) {
            for (PartitionImage each : topic.partitions()) {
                if (each.hasLeader()) {
                    online.add(new TopicPartition(topic.name(), each.partition()));
                } else {
                    counts.add(null);
                }
            }
        }
        PartitionReader all = reader.of(Isolation.UNCOMMITTED);
        Map<TopicPartition, CallResult<Long>> starts =
                all.offsets(online, PartitionReader.EARLIEST).join();
        Map<TopicPartition, CallResult<Long>> ends = all.offsets(online, timestampMs).join();
        for (TopicPartition partition : online) {
            counts.add(
                    starts.get(partition) instanceof CallResult.Success<Long>(Long start)
                                    && ends.get(partition)
                                            instanceof CallResult.Success<Long>(Long end)
                            ? Long.valueOf(Math.max(0, end - start))
                            : null);
        }
        return counts;
    }
}
