package io.taffrail.copy.kafka;

import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The groups of a cluster and their offsets, through public APIs. Each request is sent once. */
public final class Groups {

    private static final int GROUPS_AT_ONCE = 100;
    private static final int FETCH_OF_MANY = 8;
    private static final int FIND_OF_MANY = 4;
    private static final Set<String> WITHOUT_MEMBERS = Set.of("Empty", "Dead");

    private final PublicCluster cluster;

    /**
     * @param protocolType empty if it has never had members
     */
    public record Group(NodeAddress coordinator, boolean hasMembers, String protocolType) {

        public boolean hasHadMembers() {
            return !protocolType.isEmpty();
        }

        public boolean isShareGroup() {
            return protocolType.equals("share");
        }
    }

    public Groups(PublicCluster cluster) {
        this.cluster = cluster;
    }

    /** The groups that the user may describe, by name. */
    public Map<String, Group> list() throws IOException {
        Map<String, Group> groups = new TreeMap<>();
        for (NodeAddress node : cluster.layout().nodes()) {
            var response =
                    cluster.send(
                            node, new ListGroupsRequestData(), 4, ListGroupsResponseData.class);
            Router.check(response.errorCode(), null);
            for (var each : response.groups()) {
                groups.put(
                        each.groupId(),
                        new Group(
                                node,
                                !WITHOUT_MEMBERS.contains(each.groupState()),
                                each.protocolType()));
            }
        }
        return groups;
    }

    /**
     * The topics whose partitions are assigned to the group's members. A classic group shows none
     * during a rebalance, and neither does a group that the user may not describe.
     */
    public Set<String> assignedTopics(String name, Group group) throws IOException {
        Set<String> topics = new HashSet<>();
        if (group.hasMembers() && group.protocolType().equals("streams")) {
            return inputsOf(name, group.coordinator());
        }
        if (!group.hasMembers() || !group.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
            return topics;
        }
        NodeAddress node = group.coordinator();
        var classic = new DescribeGroupsRequestData().setGroups(List.of(name));
        var described =
                cluster.send(node, classic, 5, DescribeGroupsResponseData.class)
                        .groups()
                        .getFirst();
        throwIfRetriable(name, described.errorCode());
        described.members().forEach(each -> topics.addAll(topicsIn(each.memberAssignment())));
        // DescribeGroups has no members for a group of the consumer protocol.
        if (described.members().isEmpty()
                && cluster.supports(node, ApiKeys.CONSUMER_GROUP_DESCRIBE, 0)) {
            var request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(name));
            for (var each :
                    cluster.send(node, request, 0, ConsumerGroupDescribeResponseData.class)
                            .groups()) {
                throwIfRetriable(name, each.errorCode());
                each.members().stream()
                        .flatMap(member -> member.assignment().topicPartitions().stream())
                        .forEach(topic -> topics.add(topic.topicName()));
            }
        }
        return topics;
    }

    /** The topics that a streams group reads (KIP-1071). */
    private Set<String> inputsOf(String name, NodeAddress coordinator) throws IOException {
        var request = new StreamsGroupDescribeRequestData().setGroupIds(List.of(name));
        var group =
                cluster.send(coordinator, request, 0, StreamsGroupDescribeResponseData.class)
                        .groups()
                        .getFirst();
        throwIfRetriable(name, group.errorCode());
        Set<String> topics = new HashSet<>();
        if (group.topology() != null && group.topology().subtopologies() != null) {
            for (var each : group.topology().subtopologies()) {
                topics.addAll(each.sourceTopics());
                each.repartitionSourceTopics().forEach(topic -> topics.add(topic.name()));
            }
        }
        return topics;
    }

    private static List<String> topicsIn(byte[] assignment) {
        try {
            return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment))
                    .partitions()
                    .stream()
                    .map(TopicPartition::topic)
                    .toList();
        } catch (RuntimeException e) {
            // Clients write these bytes, which are empty during a rebalance.
            return List.of();
        }
    }

    private static void throwIfRetriable(String group, short error) throws IOException {
        if (Errors.forCode(error).exception() instanceof RetriableException) {
            throw new IOException("group " + group + ": " + Router.reason(error, null));
        }
    }

    public NodeAddress coordinatorOf(String group) throws IOException {
        return Objects.requireNonNull(find(List.of(group)).get(group)).orThrow();
    }

    /** Omits the groups that are rejected, and throws for a retriable error of any. */
    public Map<String, NodeAddress> coordinators(Collection<String> groups) throws IOException {
        Map<String, NodeAddress> found = new TreeMap<>();
        for (var each : orThrowIfRetriable(find(groups)).entrySet()) {
            if (!each.getValue().hasFailed()) {
                found.put(each.getKey(), each.getValue().value());
            }
        }
        return found;
    }

    public static <T> Map<String, Outcome<T>> orThrowIfRetriable(Map<String, Outcome<T>> groups)
            throws IOException {
        for (var each : groups.entrySet()) {
            throwIfRetriable(each.getKey(), each.getValue().errorCode());
        }
        return groups;
    }

    /**
     * Finds the coordinators. In a cluster that has never had a group, this creates the offsets
     * topic.
     */
    public Map<String, Outcome<NodeAddress>> find(Collection<String> groups) throws IOException {
        Map<String, Outcome<NodeAddress>> found = new TreeMap<>();
        if (groups.isEmpty()) {
            return found;
        }
        NodeAddress node = cluster.anyNode();
        boolean takesMany = cluster.supports(node, ApiKeys.FIND_COORDINATOR, FIND_OF_MANY);
        for (List<String> some : windows(groups, takesMany)) {
            var request =
                    takesMany
                            ? new FindCoordinatorRequestData().setCoordinatorKeys(some)
                            : new FindCoordinatorRequestData().setKey(some.getFirst());
            var response =
                    cluster.send(node, request, FIND_OF_MANY, FindCoordinatorResponseData.class);
            var only =
                    new FindCoordinatorResponseData.Coordinator()
                            .setKey(some.getFirst())
                            .setErrorCode(response.errorCode())
                            .setHost(response.host())
                            .setPort(response.port());
            for (var each : takesMany ? response.coordinators() : List.of(only)) {
                boolean isFound = each.errorCode() == Errors.NONE.code();
                found.put(
                        each.key(),
                        new Outcome<>(
                                each.errorCode(),
                                null,
                                isFound ? new NodeAddress(each.host(), each.port()) : node));
            }
        }
        return found;
    }

    /**
     * @param mustBeStable whether the offset of an open transaction is a retriable error
     */
    public Map<String, Outcome<List<Commit>>> offsets(
            Map<String, NodeAddress> coordinators, boolean mustBeStable) throws IOException {
        Map<NodeAddress, List<String>> byNode = new LinkedHashMap<>();
        coordinators.forEach(
                (group, node) -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(group));
        Map<String, Outcome<List<Commit>>> found = new TreeMap<>();
        for (var entry : byNode.entrySet()) {
            NodeAddress node = entry.getKey();
            boolean takesMany = cluster.supports(node, ApiKeys.OFFSET_FETCH, FETCH_OF_MANY);
            for (List<String> some : windows(entry.getValue(), takesMany)) {
                var request = new OffsetFetchRequestData().setRequireStable(mustBeStable);
                if (takesMany) {
                    some.forEach(group ->
                            request.groups()
                                    .add(
                                            new OffsetFetchRequestGroup()
                                                    .setGroupId(group)
                                                    .setTopics(null)));
                } else {
                    request.setGroupId(some.getFirst()).setTopics(null);
                }
                var response =
                        cluster.send(node, request, FETCH_OF_MANY, OffsetFetchResponseData.class);
                for (var group :
                        takesMany
                                ? response.groups()
                                : List.of(asGroup(some.getFirst(), response))) {
                    found.put(group.groupId(), offsetsOf(group));
                }
            }
        }
        return found;
    }

    private static List<List<String>> windows(Collection<String> groups, boolean takesMany) {
        return groups.stream()
                .gather(Gatherers.windowFixed(takesMany ? GROUPS_AT_ONCE : 1))
                .toList();
    }

    private static OffsetFetchResponseData.OffsetFetchResponseGroup asGroup(
            String name, OffsetFetchResponseData response) {
        var group =
                new OffsetFetchResponseData.OffsetFetchResponseGroup()
                        .setGroupId(name)
                        .setErrorCode(response.errorCode());
        for (var topic : response.topics()) {
            var same =
                    new OffsetFetchResponseData.OffsetFetchResponseTopics().setName(topic.name());
            for (var each : topic.partitions()) {
                same.partitions()
                        .add(
                                new OffsetFetchResponseData.OffsetFetchResponsePartitions()
                                        .setPartitionIndex(each.partitionIndex())
                                        .setCommittedOffset(each.committedOffset())
                                        .setMetadata(each.metadata())
                                        .setErrorCode(each.errorCode()));
            }
            group.topics().add(same);
        }
        return group;
    }

    private static Outcome<List<Commit>> offsetsOf(
            OffsetFetchResponseData.OffsetFetchResponseGroup group) {
        short error = group.errorCode();
        List<Commit> commits = new ArrayList<>();
        for (var topic : group.topics()) {
            for (var each : topic.partitions()) {
                error = error == Errors.NONE.code() ? each.errorCode() : error;
                if (each.committedOffset() >= 0) {
                    commits.add(
                            new Commit(
                                    topic.name(),
                                    each.partitionIndex(),
                                    each.committedOffset(),
                                    Objects.requireNonNullElse(each.metadata(), "")));
                }
            }
        }

        return new Outcome<>(error, null, commits);
    }

    /** The outcome's value is false if the group has members, which keep their offsets. */
    public Outcome<Boolean> commit(NodeAddress coordinator, String group, List<Commit> commits)
            throws IOException {
        var response =
                cluster.send(
                        coordinator,
                        Administration.commitRequest(group, commits),
                        8,
                        OffsetCommitResponseData.class);
        short error =
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(each -> each.errorCode())
                        .filter(code -> code != Errors.NONE.code())
                        .findFirst()
                        .orElse(Errors.NONE.code());
        return error == Errors.UNKNOWN_MEMBER_ID.code()
                ? new Outcome<>(Errors.NONE.code(), null, false)
                : new Outcome<>(error, null, true);
    }

    /** As for {@link #commit}, the value is false if the group is in use. */
    public Outcome<Boolean> delete(NodeAddress coordinator, String group) throws IOException {
        var request = new DeleteGroupsRequestData().setGroupsNames(List.of(group));
        return ofDeletion(
                cluster.send(coordinator, request, 2, DeleteGroupsResponseData.class)
                        .results()
                        .iterator()
                        .next()
                        .errorCode());
    }

    /** Like {@link #delete}, for the partitions of these commits. */
    public Outcome<Boolean> deleteOffsets(
            NodeAddress coordinator, String group, List<Commit> commits) throws IOException {
        var request = new OffsetDeleteRequestData().setGroupId(group);
        for (Commit each : commits) {
            if (request.topics().find(each.topic()) == null) {
                request.topics()
                        .add(
                                new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                                        .setName(each.topic()));
            }
            request.topics()
                    .find(each.topic())
                    .partitions()
                    .add(
                            new OffsetDeleteRequestData.OffsetDeleteRequestPartition()
                                    .setPartitionIndex(each.partition()));
        }
        var response = cluster.send(coordinator, request, 0, OffsetDeleteResponseData.class);
        return ofDeletion(
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(each -> each.errorCode())
                        .filter(code -> code != Errors.NONE.code())
                        .findFirst()
                        .orElse(response.errorCode()));
    }

    private static Outcome<Boolean> ofDeletion(short error) {
        return switch (Errors.forCode(error)) {
            case NON_EMPTY_GROUP, GROUP_SUBSCRIBED_TO_TOPIC ->
                    new Outcome<>(Errors.NONE.code(), null, false);
            case GROUP_ID_NOT_FOUND -> new Outcome<>(Errors.NONE.code(), null, true);
            default -> new Outcome<>(error, null, true);
        };
    }
}
