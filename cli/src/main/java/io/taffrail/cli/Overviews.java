package io.taffrail.cli;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The tables that {@code topic list} and {@code group list} print on a terminal. */
final class Overviews {
    /** For a value that the user may not read, or whose broker does not respond. */
    private static final String UNKNOWN = "?";

    private static final int TIMEOUT_MS = 5_000;

    private Overviews() {}

    static void printTopics(Admin admin, List<String> names) {
        Map<String, TopicDescription> topics =
                available(admin.describeTopics(names).topicNameValues());
        List<TopicPartition> partitions =
                topics.values().stream().flatMap(topic -> partitions(topic).stream()).toList();
        Offsets offsets = Offsets.of(admin, partitions, IsolationLevel.READ_UNCOMMITTED);
        Map<String, Long> sizes = sizes(admin, topics.values());
        Map<ConfigResource, Config> configs =
                available(
                        admin.describeConfigs(names.stream().map(Overviews::resource).toList())
                                .values());
        Output.tableOf(
                names,
                List.of(
                        column("TOPIC", name -> name),
                        column("PARTITIONS", cell(topics::get, topic -> topic.partitions().size())),
                        column(
                                "REPLICAS",
                                cell(
                                        topics::get,
                                        topic -> topic.partitions().getFirst().replicas().size())),
                        column(
                                "RECORDS",
                                cell(
                                        topics::get,
                                        topic -> offsets.countFrom(partitions(topic), _ -> 0L))),
                        column("DISK", cell(sizes::get, Units::size)),
                        column(
                                "RETENTION",
                                cell(name -> configs.get(resource(name)), Overviews::retention))));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
    }

    private static String retention(Config config) {
        ConfigEntry policy = config.get("cleanup.policy");
        if (policy == null || policy.value() == null) {
            return UNKNOWN;
        }
        List<String> limits = new ArrayList<>();
        for (String name : List.of("retention.ms", "retention.bytes")) {
            ConfigEntry limit = config.get(name);
            if (policy.value().contains("delete") && limit != null && !"-1".equals(limit.value())) {
                limits.add(Units.readable(name, String.valueOf(limit.value())));
            }
        }
        if (policy.value().contains("compact")) {
            limits.add("compacted");
        }
        return limits.isEmpty() ? "unlimited" : String.join(", ", limits);
    }

    /** The bytes of all replicas. A topic is omitted unless each of its brokers has responded. */
    static Map<String, Long> sizes(Admin admin, Collection<TopicDescription> topics) {
        Map<String, Long> bytes = new HashMap<>();
        Set<Integer> live =
                Futures.get(admin.describeCluster().nodes()).stream()
                        .map(Node::id)
                        .collect(Collectors.toSet());
        var brokers =
                available(
                        admin.describeLogDirs(
                                        live, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                                .descriptions());
        brokers.values().stream()
                .flatMap(directories -> directories.values().stream())
                .forEach(directory ->
                        directory
                                .replicaInfos()
                                .forEach((partition, replica) ->
                                        bytes.merge(partition.topic(), replica.size(), Long::sum)));
        return topics.stream()
                .filter(topic ->
                        topic.partitions().stream()
                                .flatMap(each -> each.replicas().stream())
                                .allMatch(node -> brokers.containsKey(node.id())))
                .collect(
                        Collectors.toMap(
                                TopicDescription::name,
                                topic -> bytes.getOrDefault(topic.name(), 0L)));
    }

    /**
     * @param first the columns that scripts also get
     */
    static void printGroups(
            Admin admin,
            Map<String, GroupListing> groups,
            List<Output.Column<GroupListing>> first) {
        Map<String, ConsumerGroupDescription> described =
                available(
                        admin.describeConsumerGroups(
                                        groups.keySet(),
                                        new DescribeConsumerGroupsOptions().timeoutMs(TIMEOUT_MS))
                                .describedGroups());
        List<String> ofStreams =
                groups.values().stream()
                        .filter(group -> group.type().orElse(null) == GroupType.STREAMS)
                        .map(GroupListing::groupId)
                        .toList();
        available(StreamsGroups.request(admin, ofStreams, TIMEOUT_MS))
                .forEach((id, group) -> described.put(id, StreamsGroups.asConsumers(admin, group)));
        var requested =
                admin.listConsumerGroupOffsets(
                        groups.keySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                id -> id, _ -> new ListConsumerGroupOffsetsSpec())),
                        new ListConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<String, Map<TopicPartition, Long>> positions = new HashMap<>();
        available(
                        groups.keySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                id -> id,
                                                requested::partitionsToOffsetAndMetadata)))
                .forEach((id, committed) -> {
                    Map<TopicPartition, Long> next = new HashMap<>();
                    // As in `group describe`, an assigned partition without a commit is unread.
                    if (described.get(id) instanceof ConsumerGroupDescription group) {
                        group.members()
                                .forEach(member ->
                                        member.assignment()
                                                .topicPartitions()
                                                .forEach(each -> next.put(each, 0L)));
                    }
                    committed.forEach(
                            (partition, at) -> next.put(partition, at == null ? 0 : at.offset()));
                    positions.put(id, next);
                });
        Offsets offsets =
                Offsets.of(
                        admin,
                        positions.values().stream()
                                .flatMap(each -> each.keySet().stream())
                                .distinct()
                                .toList(),
                        IsolationLevel.READ_COMMITTED);
        List<Output.Column<GroupListing>> columns = new ArrayList<>();
        first.forEach(each ->
                columns.add(
                        column(
                                each.header(),
                                group -> Output.printable(each.value().apply(group).toString()))));
        columns.add(
                column(
                        "MEMBERS",
                        cell(
                                group -> described.get(group.groupId()),
                                group -> group.members().size())));
        columns.add(
                column(
                        "LAG",
                        cell(
                                group -> positions.get(group.groupId()),
                                next ->
                                        next.isEmpty()
                                                ? "-"
                                                : offsets.countFrom(
                                                        next.keySet(),
                                                        each -> next.getOrDefault(each, 0L)))));
        columns.add(
                column(
                        "TOPICS",
                        cell(
                                group -> positions.get(group.groupId()),
                                next ->
                                        next.isEmpty()
                                                ? "-"
                                                : next.keySet().stream()
                                                        .map(TopicPartition::topic)
                                                        .distinct()
                                                        .sorted()
                                                        .collect(Collectors.joining(", ")))));
        Output.tableOf(groups.values(), columns);
    }

    private record Offsets(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {

        static Offsets of(Admin admin, List<TopicPartition> partitions, IsolationLevel isolation) {
            return new Offsets(
                    list(admin, partitions, OffsetSpec.earliest(), isolation),
                    list(admin, partitions, OffsetSpec.latest(), isolation));
        }

        private static Map<TopicPartition, Long> list(
                Admin admin,
                List<TopicPartition> partitions,
                OffsetSpec spec,
                IsolationLevel isolation) {
            var result =
                    admin.listOffsets(
                            partitions.stream().collect(Collectors.toMap(each -> each, _ -> spec)),
                            new ListOffsetsOptions(isolation).timeoutMs(TIMEOUT_MS));
            return available(
                    partitions.stream()
                            .collect(
                                    Collectors.toMap(
                                            each -> each,
                                            each ->
                                                    result.partitionResult(each)
                                                            .thenApply(found -> found.offset()))));
        }

        /** The number of offsets from a position in each partition to its end. */
        Object countFrom(
                Collection<TopicPartition> partitions, Function<TopicPartition, Long> position) {
            long count = 0;
            for (TopicPartition partition : partitions) {
                Long start = starts.get(partition);
                Long end = ends.get(partition);
                if (start == null || end == null) {
                    return UNKNOWN;
                }
                count += Math.max(0, end - Math.max(start, position.apply(partition)));
            }
            return count;
        }
    }

    private static <T, V> Function<T, Object> cell(
            Function<T, @Nullable V> find, Function<V, Object> show) {
        return item -> {
            V found = find.apply(item);
            return found == null ? UNKNOWN : show.apply(found);
        };
    }

    /** The results of the requests that succeed. */
    private static <K, V> Map<K, V> available(Map<K, KafkaFuture<V>> requests) {
        Map<K, V> results = new HashMap<>();
        requests.forEach((key, request) -> {
            try {
                results.put(key, Futures.get(request));
            } catch (KafkaException _) {
                // The table shows the value as unknown.
            }
        });
        return results;
    }
}
