package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.RebalanceResources.BrokerLoad;
import io.taffrail.gateway.admin.RebalanceResources.PlannedRebalance;
import io.taffrail.gateway.admin.RebalanceResources.RebalanceRequest;
import io.taffrail.gateway.admin.RebalanceResources.ReplicaLoad;
import io.taffrail.gateway.admin.RebalanceResources.ReplicaMove;
import io.taffrail.gateway.clusterclient.BrokerProbe.Storage;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.balance.DefaultReplicas;
import io.taffrail.kernel.balance.RebalancePlan;
import io.taffrail.kernel.balance.RebalancePlan.Broker;
import io.taffrail.kernel.balance.RebalancePlan.Move;
import io.taffrail.kernel.balance.RebalancePlan.Partition;
import io.taffrail.kernel.balance.RebalancePlan.Use;
import io.taffrail.kernel.balance.RebalancePlanner;
import io.taffrail.kernel.balance.ReplicationDefaults;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the metadata and the brokers' log sizes into a plan, and describes it. Deterministic,
 * without I/O.
 */
final class RebalanceDraft {

    /** A plan leaves a tenth of each broker's disks free, or this much on larger ones. */
    private static final long RESERVE_BYTES_MAX = 20_000_000_000L;

    /** What a plan may change. */
    enum Scope {
        BALANCE,
        /** Only the missing replicas of the requested topics. */
        GROW,
        /** Only the replicas of leaving brokers. */
        REPAIR,
        /** Also the defaults that need more brokers than remain. */
        DECOMMISSION,
        /** Also the replication factors that need more brokers than remain. */
        SHRINK
    }

    private final MetadataImage image;
    private final Scope scope;
    private final Set<Integer> staying = new HashSet<>();
    private final RebalanceRequest request;
    private final List<Broker> brokers = new ArrayList<>();
    private final List<Partition> partitions = new ArrayList<>();
    private final List<String> offline = new ArrayList<>();
    private final RebalancePlan plan;

    /**
     * @param storage the log sizes and free space of every live broker
     * @param leaving the brokers to empty, in addition to those that are being decommissioned
     */
    RebalanceDraft(
            MetadataImage image,
            Map<Integer, Storage> storage,
            RebalanceRequest request,
            Set<Integer> leaving,
            Scope scope) {
        boolean isRepair = scope != Scope.BALANCE;
        this.scope = scope;
        this.image = image;
        this.request = request;
        Map<Integer, Long> incoming = incomingBytes(storage);
        for (NodeImage node : image.nodes()) {
            if (node.role() == NodeRole.BROKER) {
                boolean leaves =
                        leaving.contains(node.id())
                                || RebalanceConfigs.isDecommissioned(image, node.id());
                brokers.add(
                        broker(
                                node,
                                storage.get(node.id()),
                                incoming.getOrDefault(node.id(), 0L),
                                leaves));
                if (!leaves) {
                    staying.add(node.id());
                }
            }
        }
        int factor = Objects.requireNonNullElse(request.replicationFactor(), 0);
        Set<String> chosen = request.topics() == null ? null : new HashSet<>(request.topics());
        for (TopicImage topic : image.topics()) {
            boolean isChosen =
                    chosen == null
                            || chosen.contains(topic.name())
                            || (scope != Scope.GROW
                                    && Companion.of(topic) != null
                                    && chosen.contains(Companion.ownerOf(topic.name())));
            for (PartitionImage each : topic.partitions()) {
                boolean isMovable = isChosen && each.hasLeader();
                if (!each.hasLeader()
                        && isChosen
                        && (!isRepair
                                || scope == Scope.GROW
                                || !staying.containsAll(each.replicas()))) {
                    offline.add(topic.name() + "-" + each.partition());
                }
                partitions.add(
                        new Partition(
                                topic.name(),
                                each.partition(),
                                each.targetReplicas(),
                                bytes(storage, each.leader(), topic, each),
                                scope == Scope.SHRINK
                                        ? Math.min(staying.size(), each.targetReplicas().size())
                                        : Math.max(factor, each.targetReplicas().size()),
                                isMovable));
            }
        }
        this.plan =
                isRepair
                        ? RebalancePlanner.repair(brokers, partitions)
                        : RebalancePlanner.balance(brokers, partitions);
    }

    /** What the moves in progress will still copy to each broker. */
    private Map<Integer, Long> incomingBytes(Map<Integer, Storage> storage) {
        var incoming = new HashMap<Integer, Long>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage each : topic.partitions()) {
                for (int id : each.addingReplicas()) {
                    incoming.merge(
                            id,
                            Math.max(
                                    0,
                                    bytes(storage, each.leader(), topic, each)
                                            - bytes(storage, id, topic, each)),
                            Long::sum);
                }
            }
        }
        return incoming;
    }

    private Broker broker(
            NodeImage node, @Nullable Storage storage, long incomingBytes, boolean leaves) {
        String rack = Objects.requireNonNullElse(node.rack(), "");
        if (leaves
                || storage == null
                || storage.totalBytes() == 0
                || !node.isActive()
                || BrokerConfigs.isDraining(image, node.id())) {
            return new Broker(node.id(), rack, 0, leaves ? Use.LEAVING : Use.FIXED);
        }
        return new Broker(
                node.id(),
                rack,
                storage.usableBytes()
                        - incomingBytes
                        - Math.min(RESERVE_BYTES_MAX, storage.totalBytes() / 10),
                Use.OPEN);
    }

    static long bytes(
            Map<Integer, Storage> storage, int broker, TopicImage topic, PartitionImage partition) {
        Storage known = storage.get(broker);
        return known == null
                ? 0
                : known.logBytes()
                        .getOrDefault(new TopicPartition(topic.name(), partition.partition()), 0L);
    }

    RebalancePlan plan() {
        return plan;
    }

    RebalanceRequest request() {
        return request;
    }

    /** Why the plan does not achieve all that was requested, with the remedy. */
    Optional<String> shortfall() {
        if (!offline.isEmpty()) {
            return Optional.of(
                    "Partition %s%s is offline, so its records cannot be copied. Start a broker that has an in-sync replica, or delete the topic."
                            .formatted(offline.getFirst(), more(offline)));
        }
        if (plan.unplaced().isEmpty()) {
            return Optional.empty();
        }
        Partition first = plan.unplaced().getFirst();
        List<Integer> usable =
                brokers.stream()
                        .filter(each ->
                                each.use() == Use.OPEN
                                        || (each.use() == Use.FIXED
                                                && first.replicas().contains(each.id())))
                        .map(Broker::id)
                        .toList();
        return Optional.of(
                usable.size() < first.replicationFactor()
                        ? "Partition %s%s has a replication factor of %d, but only the brokers %s could hold it. Add a broker, or start those that are down or drained.%s"
                                .formatted(
                                        first.name(),
                                        more(plan.unplaced()),
                                        first.replicationFactor(),
                                        usable,
                                        scope == Scope.DECOMMISSION
                                                ? " To continue with fewer replicas, use `taffrail broker decommission --reduce-replicas`."
                                                : "")
                        : "No broker in a suitable rack has space for the %d bytes of partition %s%s. Add disk space or a broker."
                                .formatted(first.bytes(), first.name(), more(plan.unplaced())));
    }

    private static String more(Collection<?> all) {
        return all.size() == 1 ? "" : " (and " + (all.size() - 1) + " more)";
    }

    /**
     * Log sizes change with every write, so the id covers the placement that the plan starts from.
     */
    Plan identity(String operation) {
        return new Plan(
                operation,
                List.of(
                        Plan.target(
                                "replication_factor",
                                request.replicationFactor(),
                                "min_insync_replicas",
                                request.minInSync(),
                                "topics",
                                request.topics())),
                brokers.stream().map(each -> each.id() + each.rack() + each.use()).toList()
                        + image.topics().stream()
                                .map(topic ->
                                        topic.id()
                                                + topic.partitions().stream()
                                                        .map(PartitionImage::replicas)
                                                        .toList()
                                                        .toString())
                                .collect(Collectors.joining()));
    }

    /** The cluster defaults that change with this plan. */
    Map<String, String> configs() {
        EffectiveConfigs now = EffectiveConfigs.ofCluster(image);
        if (scope == Scope.DECOMMISSION || scope == Scope.SHRINK) {
            return ReplicationDefaults.loweredTo(now, staying.size());
        }
        return request.topics() != null
                ? Map.of()
                : ReplicationDefaults.raisedTo(
                        now,
                        Objects.requireNonNullElse(request.replicationFactor(), 0),
                        Objects.requireNonNullElse(request.minInSync(), 0));
    }

    PlannedRebalance resource(boolean dryRun, String planId) {
        var before = new HashMap<Integer, ReplicaLoad>();
        partitions.forEach(each -> count(before, each.replicas(), each.bytes(), 1));
        var after = new HashMap<>(before);
        var traffic = new CopyTraffic();
        var reduced = new TreeSet<String>();
        EffectiveConfigs configs = EffectiveConfigs.ofCluster(image);
        for (Move move : plan.moves()) {
            Partition of = move.partition();
            PartitionImage now =
                    Objects.requireNonNull(image.partition(of.topic(), of.partition()));
            count(after, of.replicas(), of.bytes(), -1);
            count(after, move.target(), of.bytes(), 1);
            move.added().forEach(id -> traffic.add(now.leader(), id, of.bytes()));
            if (move.target().size() < of.replicas().size()) {
                reduced.add(of.topic());
            }
        }
        long throttle =
                Objects.requireNonNullElse(
                        request.throttle(), configs.brokerLong(RebalanceConfigs.THROTTLE));
        return new PlannedRebalance(
                "KafkaRebalancePlan",
                dryRun,
                planId,
                plan.bytes(),
                throttle,
                traffic.seconds(throttle),
                brokers.stream()
                        .map(each ->
                                new BrokerLoad(
                                        each.id(),
                                        before.getOrDefault(each.id(), ReplicaLoad.NONE),
                                        after.getOrDefault(each.id(), ReplicaLoad.NONE)))
                        .toList(),
                plan.moves().stream()
                        .map(each ->
                                new ReplicaMove(
                                        each.partition().topic(),
                                        each.partition().partition(),
                                        each.partition().replicas(),
                                        each.target(),
                                        each.bytes()))
                        .toList(),
                changedDefaults(),
                Stream.concat(
                                reduced.stream()
                                        .map(topic ->
                                                "The replication factor of topic %s is reduced to %d."
                                                        .formatted(topic, staying.size())),
                                lowNumbers(configs).stream())
                        .toList());
    }

    /** Includes the defaults that the controller lowers by itself. */
    private Map<String, String> changedDefaults() {
        var changed = new TreeMap<String, String>();
        if (scope == Scope.DECOMMISSION || scope == Scope.SHRINK) {
            EffectiveConfigs now = EffectiveConfigs.ofCluster(image);
            changed.putAll(DefaultReplicas.loweredTo(image, staying.size()));
            changed.keySet().removeIf(name -> !now.brokerValue(name).isDefault());
        }
        changed.putAll(configs());
        return changed;
    }

    /** Names the topics that this plan leaves less safe than its brokers permit. */
    private List<String> lowNumbers(EffectiveConfigs configs) {
        if (staying.size() < DefaultReplicas.FACTOR) {
            return List.of();
        }
        var few = new TreeSet<String>();
        var unprotected = new TreeSet<String>();
        for (Partition each : partitions) {
            if (each.isMovable() && each.replicationFactor() < DefaultReplicas.FACTOR) {
                few.add(each.topic());
            } else if (each.isMovable()
                    && each.partition() == 0
                    && minimumAfter(configs, each.topic()) < DefaultReplicas.MIN_IN_SYNC) {
                unprotected.add(each.topic());
            }
        }
        var warnings = new ArrayList<String>();
        if (!few.isEmpty()) {
            warnings.add(
                    "Topic %s%s keeps fewer than 3 replicas. To raise that, rebalance with a replication factor of 3."
                            .formatted(few.first(), more(few)));
        }
        if (!unprotected.isEmpty()) {
            warnings.add(
                    "Topic %s%s keeps min.insync.replicas=1, so the loss of one broker can lose acknowledged records. Set it to 2."
                            .formatted(unprotected.first(), more(unprotected)));
        }
        return warnings;
    }

    private int minimumAfter(EffectiveConfigs configs, String topic) {
        if (StateTopics.contains(topic)) {
            // The controller raises it.
            return DefaultReplicas.MIN_IN_SYNC;
        }
        int now = configs.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS);
        return image.configs(ConfigResource.topic(topic))
                        .containsKey(TopicConfigs.MIN_INSYNC_REPLICAS)
                ? now
                : Math.max(now, Objects.requireNonNullElse(request.minInSync(), 0));
    }

    private static void count(
            Map<Integer, ReplicaLoad> loads, List<Integer> replicas, long bytes, int sign) {
        for (int id : replicas) {
            loads.merge(
                    id,
                    new ReplicaLoad(sign, id == replicas.getFirst() ? sign : 0, sign * bytes),
                    ReplicaLoad::plus);
        }
    }
}
