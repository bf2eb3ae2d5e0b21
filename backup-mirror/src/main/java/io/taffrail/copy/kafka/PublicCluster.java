package io.taffrail.copy.kafka;

import io.taffrail.copy.kafka.LogRequests.Read;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.ApiCatalog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as Kafka's public APIs show it, in the versions that each node supports. It can be
 * Taffrail, or Kafka 2.8 or later. No request of this class changes it.
 */
public final class PublicCluster {

    private static final long FIRST_CONTACT_MS = 15_000;
    private static final int TOPICS_AT_ONCE = 200;
    private static final byte TOPIC = 2;
    private static final byte GROUP = 32;
    private static final byte TOPIC_OVERRIDE = 1;
    private static final byte GROUP_OVERRIDE = 8;

    /** Earlier versions lack leader epochs, group states or stable offsets. */
    private static final Map<Short, Integer> VERSIONS_MIN =
            Map.of(
                    ApiKeys.FETCH.id, 12,
                    ApiKeys.METADATA.id, 7,
                    ApiKeys.LIST_OFFSETS.id, 4,
                    ApiKeys.LIST_GROUPS.id, 4,
                    ApiKeys.OFFSET_FETCH.id, 7);

    private final Connections connections;
    private final Run run;
    private final String name;
    private final NodeChoice choice;
    private final LogRequests requests = new LogRequests(this::send);
    private final Map<NodeAddress, ApiVersionsResponseData> versions = new ConcurrentHashMap<>();
    private volatile Layout layout = new Layout("", List.of(), new TreeMap<>());

    /**
     * @param id all zeros if the cluster has no topic ids
     * @param leaders by partition, for those that have one
     */
    public record Topic(
            String name,
            UUID id,
            int partitions,
            int replicas,
            Map<Integer, Leader> leaders,
            boolean isInternal) {

        public PartitionRef partition(int number) {
            return new PartitionRef(id, name, number);
        }

        public List<PartitionRef> allPartitions() {
            return IntStream.range(0, partitions).mapToObj(this::partition).toList();
        }
    }

    /** What one node knew about the cluster. It has only the topics that the user may describe. */
    public record Layout(
            String clusterId, List<NodeAddress> nodes, SortedMap<String, Topic> topics) {

        public @Nullable Leader leaderOf(PartitionRef partition) {
            Topic topic = topics.get(partition.topic());
            return topic != null && topic.id().equals(partition.topicId())
                    ? topic.leaders().get(partition.number())
                    : null;
        }
    }

    /** The effective value of a topic setting. */
    public record Setting(String value, boolean isOverride) {}

    /**
     * @param name how messages call it, such as "the source"
     */
    public PublicCluster(Connections connections, Run run, String name) {
        this.connections = connections;
        this.run = run;
        this.name = name;
        this.choice = new NodeChoice(run);
    }

    /** The latest known layout. */
    public Layout layout() {
        return layout;
    }

    /** Like {@link #refresh}, with retries. */
    public Layout awaitLayout() {
        long timeoutMs = run.limits().timeoutMs();
        return run.retry(
                "read the metadata of " + name,
                layout.nodes().isEmpty() ? Math.min(FIRST_CONTACT_MS, timeoutMs) : timeoutMs,
                this::refresh);
    }

    public Layout refresh() throws IOException {
        var known = new ArrayList<>(layout.nodes());
        known.addAll(connections.bootstrapServers());
        Layout found = describe(choice.among(known), null);
        if (!layout.clusterId().isEmpty() && !layout.clusterId().equals(found.clusterId())) {
            throw new CopyException(
                    "The brokers of cluster %s have been replaced by those of cluster %s.",
                    layout.clusterId(), found.clusterId());
        }
        layout = found;
        return found;
    }

    private Layout describe(NodeAddress node, @Nullable List<String> names) throws IOException {
        var request =
                new MetadataRequestData()
                        .setAllowAutoTopicCreation(false)
                        .setTopics(
                                names == null
                                        ? null
                                        : names.stream()
                                                .map(each ->
                                                        new MetadataRequestTopic().setName(each))
                                                .toList());
        var response = send(node, request, 12, MetadataResponseData.class);
        Map<Integer, NodeAddress> nodes = new TreeMap<>();
        response.brokers()
                .forEach(each ->
                        nodes.put(each.nodeId(), new NodeAddress(each.host(), each.port())));
        if (nodes.isEmpty() || response.clusterId() == null) {
            throw new IOException(node + " does not know its cluster yet");
        }
        SortedMap<String, Topic> topics = new TreeMap<>();
        for (var topic : response.topics()) {
            Map<Integer, Leader> leaders = new HashMap<>();
            int replicas = Integer.MAX_VALUE;
            for (var each : topic.partitions()) {
                NodeAddress address = nodes.get(each.leaderId());
                if (address != null) {
                    leaders.put(each.partitionIndex(), new Leader(address, each.leaderEpoch()));
                }
                // A partition that is being moved has additional replicas.
                replicas = Math.min(replicas, each.replicaNodes().size());
            }
            if (!topic.partitions().isEmpty()) {
                topics.put(
                        topic.name(),
                        new Topic(
                                topic.name(),
                                WireIds.java(topic.topicId()),
                                topic.partitions().size(),
                                replicas,
                                leaders,
                                topic.isInternal()));
            }
        }
        return new Layout(response.clusterId(), List.copyOf(nodes.values()), topics);
    }

    /** Retries with a newer layout after each failure. */
    public <T> T retry(String action, Run.Attempt<T> attempt) {
        return Router.retry(run, action, attempt, this::refresh);
    }

    public Leader requireLeader(PartitionRef partition) throws IOException {
        Leader leader = layout.leaderOf(partition);
        if (leader == null) {
            throw new IOException("%s has no leader in %s".formatted(partition, name));
        }
        return leader;
    }

    /** Reads what is available up to the last stable offsets, without waiting. */
    public Map<PartitionRef, Outcome<Fetched>> fetch(
            NodeAddress leader, List<Read> reads, int bytesMax) throws IOException {
        Map<PartitionRef, Outcome<Fetched>> outcomes = requests.fetch(leader, reads, bytesMax);
        boolean isById =
                reads.stream().allMatch(each -> each.partition().hasTopicId())
                        && supports(leader, ApiKeys.FETCH, LogRequests.FETCH_BY_ID);
        // The name may belong to a new topic by now, which matters only if something has changed.
        List<String> names =
                reads.stream()
                        .filter(each ->
                                each.partition().hasTopicId() && !isUnchanged(each, outcomes))
                        .map(each -> each.partition().topic())
                        .distinct()
                        .toList();
        if (!isById && !names.isEmpty()) {
            Map<String, Topic> current = describe(leader, names).topics();
            Set<String> checked = Set.copyOf(names);
            outcomes.replaceAll((partition, outcome) ->
                    !checked.contains(partition.topic())
                                    || (current.get(partition.topic()) instanceof Topic topic
                                            && topic.id().equals(partition.topicId()))
                            ? outcome
                            : new Outcome<>(Errors.UNKNOWN_TOPIC_ID.code(), null, outcome.value()));
        }
        return outcomes;
    }

    private static boolean isUnchanged(Read read, Map<PartitionRef, Outcome<Fetched>> outcomes) {
        Outcome<Fetched> outcome = Objects.requireNonNull(outcomes.get(read.partition()));
        Fetched fetched = outcome.value();
        return !outcome.hasFailed()
                && !fetched.isMismatched()
                && !fetched.batches().hasRemaining()
                && fetched.highWatermark() == read.offset();
    }

    /** Gateways are listed after the brokers. */
    public boolean isTaffrail() throws IOException {
        for (NodeAddress node : layout.nodes()) {
            if (versions.get(node) instanceof ApiVersionsResponseData known
                    && known.apiKeys().find(ApiCatalog.EXPORT_METADATA) != null) {
                return true;
            }
        }
        return !hasHoles((layout.nodes().isEmpty() ? refresh() : layout).nodes().getFirst());
    }

    /** Whether compaction leaves offsets that no batch covers, as it does in Kafka. */
    public boolean hasHoles(NodeAddress node) throws IOException {
        return versionsOf(node).apiKeys().find(ApiCatalog.EXPORT_METADATA) == null;
    }

    /**
     * Whether compaction has removed all batches between the two offsets, which a fetch does not
     * mention. A partition is also empty if others have used up the response, if the client is
     * throttled, or if its segment is remote, so each of these is ruled out.
     */
    public boolean isHole(Leader leader, PartitionRef partition, long offset, long endOffset)
            throws IOException {
        NodeAddress node = leader.address();
        if (!hasHoles(node)) {
            return false;
        }
        var read = new Read(partition, leader.epoch(), offset, -1, 1);
        Outcome<Fetched> alone =
                Objects.requireNonNull(fetch(node, List.of(read), 1).get(partition));
        // A throttled response has no stable offset.
        if (alone.hasFailed()
                || alone.value().batches().hasRemaining()
                || alone.value().stableOffset() < endOffset) {
            return false;
        }
        if (!supports(node, ApiKeys.LIST_OFFSETS, LogRequests.LIST_LOCAL)) {
            return true;
        }
        Outcome<Long> localStart =
                Objects.requireNonNull(
                        offsets(node, Map.of(partition, leader.epoch()), Logs.EARLIEST_LOCAL)
                                .get(partition));
        return !localStart.hasFailed() && localStart.value() <= offset;
    }

    /** See {@link LogRequests#offsets}. */
    public Map<PartitionRef, Outcome<Long>> offsets(
            NodeAddress leader, Map<PartitionRef, Integer> leaderEpochs, long which)
            throws IOException {
        return requests.offsets(leader, leaderEpochs, which);
    }

    /** The offsets of partitions with any leaders, with retries. */
    public Map<PartitionRef, Long> offsets(Collection<PartitionRef> partitions, long which) {
        return retry("list the offsets of " + name, () -> offsetsOnce(partitions, which));
    }

    public Map<PartitionRef, Long> offsetsOnce(Collection<PartitionRef> partitions, long which)
            throws IOException {
        Map<NodeAddress, Map<PartitionRef, Integer>> byLeader = new LinkedHashMap<>();
        for (PartitionRef each : partitions) {
            Leader leader = requireLeader(each);
            byLeader.computeIfAbsent(leader.address(), _ -> new LinkedHashMap<>())
                    .put(each, leader.epoch());
        }
        Map<PartitionRef, Long> offsets = new LinkedHashMap<>();
        for (var leader : byLeader.entrySet()) {
            Logs.collect(offsets(leader.getKey(), leader.getValue(), which), offsets);
        }
        return offsets;
    }

    public Map<String, Outcome<Map<String, Setting>>> settings(Collection<String> topics)
            throws IOException {
        Map<String, Outcome<Map<String, Setting>>> found = new TreeMap<>();
        for (List<String> some :
                topics.stream().gather(Gatherers.windowFixed(TOPICS_AT_ONCE)).toList()) {
            var request = new DescribeConfigsRequestData();
            some.forEach(topic ->
                    request.resources()
                            .add(
                                    new DescribeConfigsResource()
                                            .setResourceType(TOPIC)
                                            .setResourceName(topic)
                                            .setConfigurationKeys(null)));
            for (var result :
                    send(anyNode(), request, 4, DescribeConfigsResponseData.class).results()) {
                Map<String, Setting> settings = new TreeMap<>();
                result.configs().stream()
                        .filter(each -> each.value() != null)
                        .forEach(each ->
                                settings.put(
                                        each.name(),
                                        new Setting(
                                                each.value(),
                                                each.configSource() == TOPIC_OVERRIDE)));
                found.put(
                        result.resourceName(),
                        new Outcome<>(result.errorCode(), result.errorMessage(), settings));
            }
        }
        return found;
    }

    /** The settings that a group has of its own. */
    public Map<String, String> groupOverrides(String group) throws IOException {
        var request = new DescribeConfigsRequestData();
        request.resources()
                .add(
                        new DescribeConfigsResource()
                                .setResourceType(GROUP)
                                .setResourceName(group)
                                .setConfigurationKeys(null));
        var result =
                send(anyNode(), request, 4, DescribeConfigsResponseData.class).results().getFirst();
        Router.check(result.errorCode(), result.errorMessage());
        Map<String, String> overrides = new TreeMap<>();
        result.configs().stream()
                .filter(each -> each.configSource() == GROUP_OVERRIDE && each.value() != null)
                .forEach(each -> overrides.put(each.name(), each.value()));
        return overrides;
    }

    /** The bytes on the leaders' disks, by topic. A topic whose size is not known is omitted. */
    public Map<String, Long> sizes() {
        Map<String, Long> sizes = new TreeMap<>();
        Map<String, Integer> partitions = new HashMap<>();
        Layout known = layout;
        Set<NodeAddress> leaders = new LinkedHashSet<>();
        known.topics()
                .values()
                .forEach(topic ->
                        topic.leaders().values().forEach(each -> leaders.add(each.address())));
        try {
            for (NodeAddress node : leaders) {
                var request = new DescribeLogDirsRequestData().setTopics(null);
                for (var directory :
                        send(node, request, 4, DescribeLogDirsResponseData.class).results()) {
                    for (var logs : directory.topics()) {
                        Topic topic = known.topics().get(logs.name());
                        for (var each : logs.partitions()) {
                            Leader leader =
                                    topic == null
                                            ? null
                                            : topic.leaders().get(each.partitionIndex());
                            if (leader != null
                                    && leader.address().equals(node)
                                    && !each.isFutureKey()) {
                                sizes.merge(logs.name(), each.partitionSize(), Long::sum);
                                partitions.merge(logs.name(), 1, Integer::sum);
                            }
                        }
                    }
                }
            }
        } catch (IOException | CopyException e) {
            return Map.of();
        }
        known.topics().values().stream()
                .filter(topic -> partitions.getOrDefault(topic.name(), 0) < topic.partitions())
                .forEach(topic -> sizes.remove(topic.name()));
        return sizes;
    }

    NodeAddress anyNode() throws IOException {
        return choice.among(layout.nodes().isEmpty() ? refresh().nodes() : layout.nodes());
    }

    boolean supports(NodeAddress node, ApiKeys api, int version) throws IOException {
        var range = versionsOf(node).apiKeys().find(api.id);
        return range != null && range.maxVersion() >= version;
    }

    <T extends ApiMessage> T send(
            NodeAddress node, ApiMessage request, int versionMax, Class<T> type)
            throws IOException {
        var range = versionsOf(node).apiKeys().find(request.apiKey());
        int versionMin =
                VERSIONS_MIN.getOrDefault(request.apiKey(), (int) request.lowestSupportedVersion());
        int version = range == null ? -1 : Math.min(versionMax, range.maxVersion());
        if (range == null || version < Math.max(versionMin, range.minVersion())) {
            throw new CopyException(
                    "The broker at %s supports no version of %s from %d to %d. Use Kafka 2.8 or later.",
                    node, ApiCatalog.get(request.apiKey()).name(), versionMin, versionMax);
        }
        return type.cast(exchange(node, request, version));
    }

    private ApiVersionsResponseData versionsOf(NodeAddress node) throws IOException {
        ApiVersionsResponseData known = versions.get(node);
        if (known != null) {
            return known;
        }
        var request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName(ApiCatalog.SOFTWARE_NAME)
                        .setClientSoftwareVersion("1");
        var response = (ApiVersionsResponseData) exchange(node, request, 3);
        Router.check(response.errorCode(), null);
        versions.put(node, response);
        return response;
    }

    private ApiMessage exchange(NodeAddress node, ApiMessage request, int version)
            throws IOException {
        try {
            return connections.send(node, request, (short) version);
        } catch (IOException e) {
            // The node may return with another release.
            versions.remove(node);
            choice.onFailure(node);
            throw e;
        }
    }
}
