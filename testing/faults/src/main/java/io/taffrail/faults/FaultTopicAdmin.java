package io.taffrail.faults;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Administers a cluster's topics and leaders through Kafka's admin client. */
final class FaultTopicAdmin {

    private static final short REPLICAS = 3;

    /** On a busy machine, changes can wait for longer than the default request timeout. */
    private static final Map<String, String> LONG_TIMEOUTS =
            Map.of("request.timeout.ms", "120000", "default.api.timeout.ms", "120000");

    private final Endpoints endpoints;
    private final Map<String, String> timeouts;

    FaultTopicAdmin(Endpoints endpoints) {
        this(endpoints, Map.of("request.timeout.ms", "2000", "default.api.timeout.ms", "10000"));
    }

    private FaultTopicAdmin(Endpoints endpoints, Map<String, String> timeouts) {
        this.endpoints = endpoints;
        this.timeouts = timeouts;
    }

    void create(String name, int partitions) throws IOException, InterruptedException {
        create(name, partitions, Map.of());
    }

    void create(String name, int partitions, Map<String, String> settings)
            throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("min.insync.replicas", "2");
        all.putIfAbsent("segment.bytes", Integer.toString(1 << 20));
        try (Admin admin = admin()) {
            var topic = new NewTopic(name, partitions, REPLICAS).configs(all);
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            throw new IOException("topic " + name + " could not be created", e);
        }
    }

    /**
     * Creates topics that no other client creates, in one request. After a controller election, the
     * client's retry may find that they exist.
     */
    void createOwn(List<NewTopic> topics) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            awaitAll(admin.createTopics(topics).values(), TopicExistsException.class);
        }
    }

    /** The counterpart of {@link #createOwn}. */
    void deleteOwn(List<String> names) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            awaitAll(
                    admin.deleteTopics(names).topicNameValues(),
                    UnknownTopicOrPartitionException.class);
        }
    }

    private static void awaitAll(Map<String, KafkaFuture<Void>> changes, Class<?> repeated)
            throws IOException, InterruptedException {
        for (var each : changes.entrySet()) {
            try {
                each.getValue().get();
            } catch (ExecutionException e) {
                if (!repeated.isInstance(e.getCause())) {
                    throw new IOException("topic " + each.getKey() + " could not be changed", e);
                }
            }
        }
    }

    void awaitInSync(String topic) {
        FaultCluster.await(
                topic,
                () -> {
                    List<TopicPartitionInfo> all = partitions(topic);
                    return !all.isEmpty()
                            && all.stream().allMatch(each -> each.isr().size() == REPLICAS);
                });
    }

    void delete(String name) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteTopics(List.of(name)).all().get();
        } catch (ExecutionException e) {
            throw new IOException("topic " + name + " could not be deleted", e);
        }
    }

    Set<String> names() throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.listTopics().names().get();
        } catch (ExecutionException e) {
            throw new IOException("the topics could not be listed", e);
        }
    }

    /** The partition count of each of these topics. Missing topics are omitted. */
    Map<String, Integer> partitionCounts(Set<String> wanted)
            throws IOException, InterruptedException {
        Set<String> there = new HashSet<>(names());
        there.retainAll(wanted);
        try (Admin admin = admin()) {
            Map<String, Integer> sizes = new HashMap<>();
            admin.describeTopics(there)
                    .allTopicNames()
                    .get()
                    .forEach((name, topic) -> sizes.put(name, topic.partitions().size()));
            return sizes;
        } catch (ExecutionException e) {
            throw new IOException("the topics could not be described", e);
        }
    }

    void grow(String name, int partitions) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(partitions))).all().get();
        } catch (ExecutionException e) {
            throw new IOException("%s does not get %d partitions".formatted(name, partitions), e);
        }
    }

    void purge(Map<TopicPartition, Long> offsets) throws IOException, InterruptedException {
        Map<TopicPartition, RecordsToDelete> request = new HashMap<>();
        offsets.forEach((partition, offset) ->
                request.put(partition, RecordsToDelete.beforeOffset(offset)));
        try (Admin admin = admin()) {
            admin.deleteRecords(request).all().get();
        } catch (ExecutionException e) {
            throw new IOException("the records before " + offsets + " could not be deleted", e);
        }
    }

    void configure(String topic, String setting, String value)
            throws IOException, InterruptedException {
        configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), setting, value);
    }

    void configureGroup(String group, String setting, String value)
            throws IOException, InterruptedException {
        configure(new ConfigResource(ConfigResource.Type.GROUP, group), setting, value);
    }

    private void configure(ConfigResource resource, String setting, String value)
            throws IOException, InterruptedException {
        var change = new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
        try (Admin admin = admin()) {
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
        } catch (ExecutionException e) {
            throw new IOException(
                    "%s of %s could not be set".formatted(setting, resource.name()), e);
        }
    }

    /** Also false if the broker does not respond. */
    boolean hasReplicas(Node broker) {
        try (Admin admin = admin()) {
            return admin
                    .describeLogDirs(List.of(broker.number()))
                    .allDescriptions()
                    .get()
                    .values()
                    .stream()
                    .flatMap(directories -> directories.values().stream())
                    .flatMap(directory -> directory.replicaInfos().keySet().stream())
                    // The canary gives every broker a partition, without a rebalance.
                    .anyMatch(partition -> !partition.topic().equals("__canary"));
        } catch (InterruptedException | ExecutionException e) {
            return false;
        }
    }

    /** Requests a preferred leader election, without waiting for it. */
    void electPreferredLeaders(String topic) throws IOException, InterruptedException {
        Set<TopicPartition> others = ledByOthers(topic);
        if (!others.isEmpty()) {
            elect(topic, others);
        }
    }

    private void elect(String topic, Set<TopicPartition> partitions)
            throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            admin.electLeaders(ElectionType.PREFERRED, partitions).all().get();
        } catch (ExecutionException e) {
            throw new IOException("no preferred leaders of " + topic, e);
        }
    }

    /**
     * Makes the broker the partition's preferred replica and its leader. A concurrent reassignment
     * may undo either, so both are requested until the broker leads.
     */
    void makeLeader(String topic, int partition, Node broker) {
        FaultCluster.await(
                "%s to lead %s-%d".formatted(broker.name(), topic, partition),
                () -> {
                    List<TopicPartitionInfo> all = partitions(topic);
                    return !all.isEmpty()
                            && tryMakeLeader(topic, all.get(partition), broker.number());
                });
    }

    /** Returns whether the broker leads, and otherwise requests the next step. */
    private boolean tryMakeLeader(String topic, TopicPartitionInfo partition, int broker) {
        if (partition.leader() != null && partition.leader().id() == broker) {
            return true;
        }
        try {
            if (partition.replicas().getFirst().id() == broker) {
                elect(topic, Set.of(new TopicPartition(topic, partition.partition())));
            } else {
                reassign(topic, partition.partition(), withFirst(broker, partition.replicas()));
            }
        } catch (IOException e) {
            // A replica that is not in sync cannot lead yet.
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
        return false;
    }

    /** Limits the list, because a partition has additional replicas during a reassignment. */
    private static List<Integer> withFirst(
            int broker, List<org.apache.kafka.common.Node> replicas) {
        Stream<Integer> others =
                replicas.stream()
                        .map(org.apache.kafka.common.Node::id)
                        .filter(id -> id != broker)
                        .limit(REPLICAS - 1);
        return Stream.concat(Stream.of(broker), others).toList();
    }

    /** Reassigns the partition to these replicas, the first of which is the preferred leader. */
    void reassign(String topic, int partition, List<Integer> replicas)
            throws IOException, InterruptedException {
        alter(topic, partition, Optional.of(new NewPartitionReassignment(replicas)));
    }

    /** Cancels the reassignment of the partition, if it is not complete. */
    void cancelReassignment(String topic, int partition) throws IOException, InterruptedException {
        alter(topic, partition, Optional.empty());
    }

    private void alter(String topic, int partition, Optional<NewPartitionReassignment> wanted)
            throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, partition), wanted))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            throw new IOException("%s-%d takes no order".formatted(topic, partition), e);
        }
    }

    /** Whether partitions of those topics are being reassigned. Also true if that is unknown. */
    boolean isReassigning(Predicate<String> topics) {
        try (Admin admin = admin()) {
            return admin.listPartitionReassignments().reassignments().get().keySet().stream()
                    .anyMatch(each -> topics.test(each.topic()));
        } catch (InterruptedException | ExecutionException e) {
            return true;
        }
    }

    private Set<TopicPartition> ledByOthers(String topic) {
        return partitions(topic).stream()
                .filter(each ->
                        each.leader() == null
                                || each.leader().id() != each.replicas().getFirst().id())
                .map(each -> new TopicPartition(topic, each.partition()))
                .collect(Collectors.toSet());
    }

    /** Waits until every partition has a leader, and returns the partitions. */
    List<TopicPartitionInfo> awaitLeaders(String topic) {
        List<TopicPartitionInfo> found = new ArrayList<>();
        FaultCluster.await(
                "each partition of " + topic + " to have a leader",
                () -> {
                    found.clear();
                    found.addAll(partitions(topic));
                    return !found.isEmpty()
                            && found.stream().allMatch(each -> each.leader() != null);
                });
        return found;
    }

    private List<TopicPartitionInfo> partitions(String topic) {
        try (Admin admin = admin()) {
            return requireNonNull(
                            admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic))
                    .partitions();
        } catch (InterruptedException | ExecutionException e) {
            return List.of();
        }
    }

    /** For a healthy cluster: after a short timeout, the retry of an applied change would fail. */
    FaultTopicAdmin withLongTimeouts() {
        return new FaultTopicAdmin(endpoints, LONG_TIMEOUTS);
    }

    private Admin admin() {
        return Admin.create(endpoints.kafka(timeouts));
    }
}
