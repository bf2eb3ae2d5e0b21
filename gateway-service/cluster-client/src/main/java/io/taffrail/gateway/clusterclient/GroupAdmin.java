package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.GroupRebalances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists, describes and deletes groups at their coordinators, without being a member. */
public interface GroupAdmin {

    /** All groups except share groups. Fails if any coordinator does not return its list. */
    CompletableFuture<CallResult<List<Listed>>> list();

    /** Describes one group. Fails with GROUP_ID_NOT_FOUND if it does not exist. */
    CompletableFuture<CallResult<Description>> describe(String group);

    /** The name can still be that of a share group, which these requests do not find. */
    static String notFound(String group) {
        return "There is no consumer group %s. Queues and webhooks are listed under their topics, and `taffrail group reset` rewinds them."
                .formatted(group);
    }

    /** All committed offsets of the group. */
    CompletableFuture<CallResult<Map<TopicPartition, Long>>> offsets(String group);

    /**
     * Describes many groups and their committed offsets, with a few requests to each coordinator.
     * Each result can fail as in {@link #describe}.
     */
    CompletableFuture<Map<String, CallResult<GroupStatus>>> statuses(Collection<String> groups);

    /**
     * The number and causes of recent rebalances. Omits the groups of a coordinator that does not
     * respond. Never fails.
     */
    CompletableFuture<List<GroupRebalances>> rebalances();

    /** A group, its members and its committed offsets. */
    record GroupStatus(Description description, Map<TopicPartition, Long> committed) {}

    /**
     * Deletes a group and its committed offsets. Fails with NON_EMPTY_GROUP while it has members.
     */
    CompletableFuture<CallResult<Deleted>> delete(String group);

    /**
     * Deletes the group's committed offsets for these partitions; after an error, some may have
     * been deleted. Fails with GROUP_SUBSCRIBED_TO_TOPIC while a member subscribes to one of their
     * topics.
     */
    CompletableFuture<CallResult<Deleted>> deleteOffsets(
            String group, Collection<TopicPartition> partitions);

    /** The deletion succeeded. */
    record Deleted() {
        public static final Deleted DONE = new Deleted();
    }

    /**
     * A group in a list.
     *
     * @param state Kafka's state name, such as {@code Stable}
     * @param type Kafka's group type: classic, consumer or streams
     * @param protocolType {@code consumer}, or empty for a group that only commits offsets
     */
    record Listed(String group, String state, String type, String protocolType) {}

    /**
     * A group and its members.
     *
     * @param assignor the partition assignor; empty if none is selected
     * @param coordinator the node that responded, or -1
     * @param epoch the epoch of a consumer or streams group; -1 for a classic group, whose
     *     generation is not reported
     */
    record Description(
            String group,
            String state,
            String type,
            String protocolType,
            String assignor,
            int coordinator,
            int epoch,
            List<Member> members) {

        /** False if its offsets were only committed from outside, as a mirror does. */
        public boolean hasHadMembers() {
            return !protocolType.isEmpty() || !members.isEmpty();
        }

        /** The member that reads the partition, or null. */
        public @Nullable Member owner(TopicPartition partition) {
            for (Member member : members) {
                if (member.assigned().contains(partition)) {
                    return member;
                }
            }
            return null;
        }

        /** Omits the assigned partitions of all other topics. */
        public Description withTopics(Predicate<String> isKept) {
            List<Member> kept = members.stream().map(each -> each.withTopics(isKept)).toList();
            return new Description(
                    group, state, type, protocolType, assignor, coordinator, epoch, kept);
        }
    }

    /**
     * A group member.
     *
     * @param instanceId its static instance id (KIP-345), or null
     * @param clientHost the address that it connected from
     * @param tasks null outside a streams group
     */
    record Member(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            Set<TopicPartition> assigned,
            @Nullable Tasks tasks) {
        public Member(
                String id,
                @Nullable String instanceId,
                String clientId,
                String clientHost,
                Set<TopicPartition> assigned) {
            this(id, instanceId, clientId, clientHost, assigned, null);
        }

        Member withTopics(Predicate<String> isKept) {
            Set<TopicPartition> kept =
                    assigned.stream()
                            .filter(partition -> isKept.test(partition.topic()))
                            .collect(Collectors.toSet());
            return new Member(id, instanceId, clientId, clientHost, kept, tasks);
        }
    }

    /**
     * The tasks of a stream thread, named as in the logs of Kafka Streams: {@code 0_3} is partition
     * 3 of subtopology 0.
     *
     * @param processId shared by the threads of an instance
     * @param endpoint {@code application.server}, or null
     */
    record Tasks(
            String processId,
            @Nullable String endpoint,
            List<String> active,
            List<String> standby) {}
}
