package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.RebalanceResources.RebalanceRequest;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.kernel.balance.DefaultReplicas;
import io.taffrail.kernel.balance.RebalancePlan.Move;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.OwnProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves replicas off brokers that are being decommissioned, or that have been down for {@link
 * RebalanceConfigs#REPAIR_AFTER_MS}, and adds the {@link DefaultReplicas}. It runs in gateways
 * because a plan needs the brokers' log sizes; only the live gateway with the lowest id acts.
 */
public final class RepairWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RepairWatch.class);
    private static final long INTERVAL_MS = 2_000;

    /** A plan queries all brokers, and a lack of space rarely ends soon. */
    private static final long GROWTH_RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    private final int nodeId;
    private final Rebalances rebalances;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("repair").factory());

    // Owned by the thread. A broker that returns has a new epoch or is unfenced, which resets its
    // entry.
    private final Map<NodeImage, Long> downSinceNs = new HashMap<>();
    private Set<Integer> dueBefore = Set.of();
    private String logged = "";
    private long nextGrowthNs;

    /** The last image that had no growth to start. */
    private MetadataImage grown = MetadataImage.EMPTY;

    public RepairWatch(
            int nodeId,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            ClusterOperations operations,
            BrokerProbe brokers,
            Clock clock) {
        this.nodeId = nodeId;
        this.rebalances = new Rebalances(metadata, admin, operations, brokers, clock);
        this.nextGrowthNs = clock.nanoTime();
        thread.scheduleWithFixedDelay(this::check, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            MetadataImage image = rebalances.metadata().image();
            Set<Integer> due = due(image);
            // A request that has just marked a broker gets one interval to start its own plan.
            boolean isSettled = due.equals(dueBefore);
            dueBefore = due;
            if (isSettled
                    && (image != grown || !due.isEmpty())
                    && !image.gateways().isEmpty()
                    && image.gateways().getFirst().id() == nodeId
                    && Rebalances.mayPlan(image, due)) {
                if (due.isEmpty()) {
                    grow(image);
                } else {
                    repair(due);
                }
            }
        } catch (RuntimeException e) {
            OwnProcess.exitIfOutOfMemory(e);
            warn(String.valueOf(e.getMessage()));
        }
    }

    private Set<Integer> due(MetadataImage image) {
        long nowNs = rebalances.clock().nanoTime();
        List<NodeImage> down =
                image.nodes().stream()
                        .filter(node -> node.role() == NodeRole.BROKER && node.fenced())
                        .toList();
        downSinceNs.keySet().retainAll(down);
        down.forEach(node -> downSinceNs.putIfAbsent(node, nowNs));
        var due = new TreeSet<>(Rebalances.leavingBrokers(image));
        long afterMs =
                down.isEmpty()
                        ? -1
                        : EffectiveConfigs.ofCluster(image)
                                .brokerLong(RebalanceConfigs.REPAIR_AFTER_MS);
        downSinceNs.forEach((node, sinceNs) -> {
            if (afterMs >= 0 && (nowNs - sinceNs) / 1_000_000 >= afterMs) {
                due.add(node.id());
            }
        });
        due.removeIf(id ->
                image.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .noneMatch(each -> each.hasReplica(id)));
        return due;
    }

    private void repair(Set<Integer> brokers) {
        RebalanceDraft draft =
                rebalances.draft(RebalanceRequest.DEFAULT, brokers, RebalanceDraft.Scope.REPAIR);
        draft.shortfall().ifPresent(this::warn);
        if (!draft.plan().moves().isEmpty()) {
            LOG.info("moving {} partitions off brokers {}", draft.plan().moves().size(), brokers);
            rebalances.start(draft);
        }
    }

    /** It plans from the metadata alone, so any gateway continues an interrupted growth. */
    private void grow(MetadataImage image) {
        long nowNs = rebalances.clock().nanoTime();
        if (nowNs - nextGrowthNs < 0) {
            return;
        }
        List<String> topics =
                Rebalances.isInProgress(image) ? List.of() : DefaultReplicas.due(image);
        if (topics.isEmpty()) {
            grown = image;
            return;
        }
        RebalanceDraft draft =
                rebalances.draft(
                        new RebalanceRequest(DefaultReplicas.FACTOR, null, topics, null),
                        Set.of(),
                        RebalanceDraft.Scope.GROW);
        draft.shortfall()
                .ifPresent(why -> {
                    nextGrowthNs = nowNs + GROWTH_RETRY_NS;
                    warn(why);
                });
        List<Move> moves = draft.plan().moves();
        if (moves.isEmpty()) {
            return;
        }
        LOG.info(
                "copying {} bytes to give {} partitions three replicas",
                draft.plan().bytes(),
                moves.size());
        var schemas = ConfigResource.topic(StateTopics.SCHEMAS);
        if (moves.stream().anyMatch(move -> move.partition().topic().equals(schemas.name()))
                && "1".equals(image.configs(schemas).get(TopicConfigs.MIN_INSYNC_REPLICAS))) {
            // The registry sets this in a small cluster. The controller replaces it when it can.
            rebalances.set(schemas, TopicConfigs.MIN_INSYNC_REPLICAS, null);
        }
        rebalances.start(draft);
    }

    private void warn(String why) {
        if (!why.equals(logged)) {
            logged = why;
            if (dueBefore.isEmpty()) {
                LOG.warn("cannot give all topics three replicas yet: {}", why);
            } else {
                LOG.warn("cannot move all replicas off brokers {} yet: {}", dueBefore, why);
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
