package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.dashboard.CachedQuorum.QuorumResponse;
import io.taffrail.gateway.dashboard.ClusterFindings.Facts;
import io.taffrail.gateway.dashboard.ClusterViews.Broker;
import io.taffrail.gateway.dashboard.ClusterViews.Counts;
import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.ClusterViews.Gateway;
import io.taffrail.gateway.dashboard.ClusterViews.Nodes;
import io.taffrail.gateway.dashboard.ClusterViews.Overview;
import io.taffrail.gateway.dashboard.ClusterViews.Throughput;
import io.taffrail.gateway.dashboard.EventViews.Event;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.runtime.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of the cluster and of its nodes.
 *
 * @param groups null before the first snapshot of the groups
 */
record ClusterViewBuilder(
        ImageTally tally,
        BrokerPolls brokers,
        NodeStateTimes states,
        QuorumResponse quorum,
        @Nullable GroupSnapshot groups,
        List<Finding> transactions,
        Observation others,
        LagThresholds thresholds,
        Moment now) {

    /** The facts and the problems that follow from them. */
    record Diagnosis(Facts facts, List<Finding> findings) {

        List<String> keys() {
            return findings.stream().map(Finding::key).toList();
        }
    }

    static final String HTTP = "HTTP";

    /** Brokers are polled once a second. */
    private static final long RESPONDING_MS = 2_000;

    /**
     * @param times the start time of each problem
     * @param listensOn the addresses that the listeners of this process are bound to
     */
    Overview overview(
            String version,
            List<Event> events,
            ProblemTimes times,
            OpenListeners.Bound listensOn,
            String alertTopic,
            Access access) {
        MetadataImage image = tally.image();
        Counts counts = counts();
        Diagnosis diagnosis =
                diagnosis(quorum, topic -> ViewPermissions.mayDescribeTopic(access, topic));
        times.update(diagnosis.keys(), now);
        return new Overview(
                image.clusterId(),
                version,
                now.wallMs(),
                HealthReport.of(
                        diagnosis.facts(),
                        counts,
                        groups == null ? List.of() : groups.groups().values(),
                        diagnosis.findings().stream()
                                .map(each -> ViewPermissions.filtered(each, image, access))
                                .toList(),
                        times),
                counts,
                quorum.view(),
                Throughput.of(brokers.rates()),
                groups == null
                        ? List.of()
                        : groups.worst().stream()
                                .filter(lag -> ViewPermissions.mayDescribe(access, lag))
                                .toList(),
                diagnosis.facts().disks(),
                events,
                OpenListeners.of(image, quorum.controllerViews(), listensOn),
                alertTopic.isEmpty() ? null : alertTopic,
                BackupConfigs.lastMs(image) > 0 ? BackupConfigs.lastMs(image) : null);
    }

    /**
     * @param knownQuorum the state of the controllers; null until it is known
     */
    Diagnosis diagnosis(@Nullable QuorumResponse knownQuorum) {
        return diagnosis(knownQuorum, _ -> true);
    }

    private Diagnosis diagnosis(@Nullable QuorumResponse knownQuorum, Predicate<String> isVisible) {
        Map<Integer, Map<String, Disk>> disks = new TreeMap<>();
        List<Integer> down = new ArrayList<>();
        List<Integer> responding = new ArrayList<>();
        List<Integer> silent = new ArrayList<>();
        for (NodeImage node : tally.image().nodes()) {
            if (node.role() == NodeRole.BROKER) {
                BrokerSample sample = brokers.of(node.id());
                if (sample != null) {
                    disks.put(node.id(), sample.disks());
                }
                if (node.fenced()) {
                    down.add(node.id());
                } else if (sample == null && states.isSettled(node, now)) {
                    silent.add(node.id());
                } else if (isResponding(node)) {
                    responding.add(node.id());
                }
            }
        }
        var facts =
                new Facts(
                        tally,
                        tally.image().brokers().size(),
                        down,
                        responding,
                        silent,
                        knownQuorum,
                        disks,
                        brokers.rejectedWrites(),
                        brokers.compactions(),
                        brokers.strays(),
                        broker ->
                                DiskSpace.largestTopics(
                                        tally.image().topics().stream()
                                                .filter(topic -> isVisible.test(topic.name())),
                                        broker,
                                        this::sizeBytes),
                        broker -> brokers.held().onDiskOf(broker, isVisible));
        Collection<GroupEntry> entries = groups == null ? List.of() : groups.groups().values();
        List<Finding> more = new ArrayList<>(transactions);
        more.addAll(BackupFindings.of(tally.image(), isVisible, now.wallMs()));
        more.addAll(ScheduleFindings.of(tally.image(), isVisible));
        more.addAll(LossFindings.of(tally.image()));
        more.addAll(AccessFindings.of(tally.image()));
        PassiveFinding.of(tally.image()).ifPresent(more::add);
        brokers.tiering()
                .forEach((broker, status) -> more.addAll(TieringFindings.of(broker, status)));
        others.present().forEach(alert -> more.add(Finding.of(alert)));
        entries.forEach(group ->
                ClusterAlerts.lag(group.local(), thresholds).map(Finding::of).ifPresent(more::add));
        return new Diagnosis(
                facts,
                HealthReport.findings(facts, groups == null ? List.of() : groups.findings(), more)
                        .stream()
                        .filter(finding -> !isReplacedByThreshold(finding))
                        .toList());
    }

    private boolean isReplacedByThreshold(Finding finding) {
        String name = finding.problem().name();
        return finding.impact() == Finding.Impact.GROUP_BEHIND
                && name != null
                && thresholds.ms(name) != null;
    }

    private long sizeBytes(String topic) {
        long total = 0;
        for (NodeImage node : tally.image().brokers()) {
            BrokerSample sample = brokers.of(node.id());
            if (sample != null) {
                total +=
                        sample.topics()
                                .getOrDefault(topic, BrokerSample.TopicSample.NONE)
                                .sizeBytes();
            }
        }
        return total;
    }

    private Counts counts() {
        MetadataImage image = tally.image();
        int registered =
                (int) image.nodes().stream().filter(node -> node.role() == NodeRole.BROKER).count();
        return new Counts(
                registered,
                (int)
                        image.brokers().stream()
                                .filter(node -> quorum.hasLeader() || isResponding(node))
                                .count(),
                quorum.controllers(),
                quorum.controllersUp(),
                image.gateways().size(),
                tally.topics(),
                tally.partitions(),
                tally.offline(),
                tally.underReplicated(),
                tally.underMinIsr(),
                groups == null ? null : groups.groups().size(),
                tally.singleReplicaTopics());
    }

    Nodes nodes() {
        Map<Integer, Broker> brokerViews = new TreeMap<>();
        Map<Integer, Gateway> gatewayViews = new TreeMap<>();
        for (NodeImage node : tally.image().nodes()) {
            switch (node.role()) {
                case BROKER -> brokerViews.put(node.id(), broker(node));
                case GATEWAY -> gatewayViews.put(node.id(), gateway(node));
            }
        }
        return new Nodes(quorum.controllerViews(), brokerViews, gatewayViews);
    }

    static String state(MetadataImage image, NodeImage node) {
        if (node.fenced()) {
            return "fenced";
        }
        if (node.inControlledShutdown()) {
            return "stopping";
        }
        return BrokerConfigs.isDraining(image, node.id()) ? "draining" : "up";
    }

    private boolean isResponding(NodeImage broker) {
        return brokers.of(broker.id()) instanceof BrokerSample sample
                && now.stopwatchMs() - sample.atMs() <= RESPONDING_MS;
    }

    /** Only an active controller notices that a node has stopped. */
    private String knownState(NodeImage broker) {
        boolean isKnown =
                broker.fenced()
                        || (quorum.hasLeader()
                                ? brokers.of(broker.id()) != null || !states.isSettled(broker, now)
                                : isResponding(broker));
        return isKnown ? state(tally.image(), broker) : "unknown";
    }

    private Broker broker(NodeImage node) {
        BrokerSample sample = brokers.of(node.id());
        Throughput rates = Throughput.of(sample == null ? null : sample.rates());
        Endpoint endpoint = node.endpoint(Endpoint.KAFKA);
        return new Broker(
                endpoint == null ? null : endpoint.host(),
                endpoint == null ? null : endpoint.port(),
                node.rack(),
                knownState(node),
                BrokerConfigs.isDraining(tally.image(), node.id()),
                Long.toString(node.epoch()),
                tally.leaders().getOrDefault(node.id(), 0),
                tally.replicas().getOrDefault(node.id(), 0),
                rates.recordsInPerS(),
                rates.bytesInPerS(),
                rates.bytesOutPerS(),
                sample == null ? Map.of() : sample.disks(),
                now.wallMs() - now.msSince(states.since(node, now)));
    }

    private Gateway gateway(NodeImage node) {
        Endpoint kafka = endpoint(node, Endpoint.KAFKA);
        Endpoint http = endpoint(node, HTTP);
        return new Gateway(
                kafka == null ? null : kafka.host(),
                kafka == null ? null : kafka.port(),
                http == null ? null : "http://" + http.host() + ":" + http.port(),
                quorum.hasLeader() || !node.isActive() ? Boolean.valueOf(node.isActive()) : null,
                tally.coordinated().getOrDefault(node.id(), 0));
    }

    private static @Nullable Endpoint endpoint(NodeImage node, String listener) {
        Endpoint found = node.endpoint(listener);
        return found != null && found.listener().equals(listener) ? found : null;
    }
}
