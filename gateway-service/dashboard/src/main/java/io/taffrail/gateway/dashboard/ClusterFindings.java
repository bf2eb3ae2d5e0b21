package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.CachedQuorum.QuorumResponse;
import io.taffrail.gateway.dashboard.ClusterViews.Controller;
import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.balance.ReplicationDefaults;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.plan.Effect;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.RejectedWrites;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds problems with nodes, disks and partitions, and their remedies. Deterministic, without I/O.
 */
final class ClusterFindings {

    /** The history event that marks the start of a broker's downtime. */
    static final String FENCED_EVENT = "NODE_FENCED";

    private static final int TOPICS_MAX = 3;

    /**
     * A gateway's knowledge of the cluster.
     *
     * @param brokersUp the number of live brokers
     * @param down registered brokers that are down
     * @param responding live brokers that have just responded to this gateway
     * @param unresponsive live brokers that do not respond to this gateway
     * @param quorum null until it is known
     * @param rejected the writes that each broker is currently rejecting
     * @param compactions the compaction status of each broker
     * @param strays the number of stray logs on each broker
     * @param largestTopics a broker's largest topics that the caller may describe
     * @param holders sentences about the groups that hold records on a broker
     */
    record Facts(
            ImageTally tally,
            int brokersUp,
            Collection<Integer> down,
            Collection<Integer> responding,
            Collection<Integer> unresponsive,
            @Nullable QuorumResponse quorum,
            Map<Integer, Map<String, Disk>> disks,
            Map<Integer, List<RejectedWrites>> rejected,
            Map<Integer, BrokerCompaction> compactions,
            Map<Integer, Integer> strays,
            IntFunction<List<String>> largestTopics,
            IntFunction<String> holders) {}

    private final Facts facts;
    private final List<Finding> found = new ArrayList<>();

    private ClusterFindings(Facts facts) {
        this.facts = facts;
    }

    static String downKey(String broker) {
        return "down/" + broker;
    }

    /** Returns the findings, unordered. */
    static List<Finding> of(Facts facts) {
        var findings = new ClusterFindings(facts);
        findings.brokers();
        findings.controllers();
        findings.partitions();
        findings.settings();
        Set<Integer> full = findings.diskRejections();
        facts.disks().forEach((broker, disks) -> findings.disks(broker, disks, full));
        facts.compactions()
                .forEach((broker, compaction) ->
                        findings.found.addAll(CompactionFindings.of(broker, compaction)));
        findings.found.addAll(RecoveryFindings.ofStrays(facts.strays()));
        return findings.found;
    }

    private void brokers() {
        if (facts.brokersUp() == 0) {
            add(
                    Impact.NOTHING_WORKS,
                    "brokers",
                    "No broker is up",
                    "Records cannot be written or read.",
                    "Start the brokers.",
                    Page.of("brokers"));
        }
        for (int id : facts.down()) {
            int lacking = facts.tally().missing().getOrDefault(id, 0);
            add(
                    Impact.BROKER_DOWN,
                    downKey(Integer.toString(id)),
                    "Broker " + id + " is down",
                    facts.tally().withoutLeader().brokers().contains(id)
                            ? "Some of its partitions are offline."
                            : lacking == 0
                                    ? "No partition depends on it."
                                    : partitions(lacking) + " one fewer replica until it is back.",
                    "Start the broker. Check its log for why it stopped.",
                    Page.of("broker", id));
        }
        for (int id : facts.unresponsive()) {
            add(
                    Impact.BROKER_SILENT,
                    "silent/" + id,
                    "Broker " + id + " is not responding to this gateway",
                    "Its rates and disks are not measured. Clients may have the same problem.",
                    "Check whether the broker is hung, and check the network between them.",
                    Page.of("broker", id));
        }
    }

    private void settings() {
        for (ClusterSettings.Conflict conflict : ClusterSettings.conflicts(facts.tally().image())) {
            found.add(
                    Finding.of(
                            Impact.SETTINGS_DIFFER,
                            "settings/" + conflict.name(),
                            conflict.describe(),
                            capitalized(conflict.describe()),
                            null,
                            "All brokers use the value that keeps the most data.",
                            conflict.remedy(),
                            Page.of("brokers")));
        }
        var image = facts.tally().image();
        int brokers =
                (int) image.nodes().stream().filter(node -> node.role() == NodeRole.BROKER).count();
        unusableDefaults(brokers);
        if (brokers < 2) {
            return;
        }
        for (var override : ClusterSettings.overrides(image)) {
            found.add(
                    Finding.of(
                            Impact.SETTINGS_DIFFER,
                            "settings/" + override.name() + "/" + override.broker(),
                            override.describe(),
                            override.describe(),
                            null,
                            "The value that applies to a partition depends on its brokers.",
                            override.remedy(),
                            Page.of("broker", override.broker())));
        }
    }

    private void unusableDefaults(int brokers) {
        var configs = EffectiveConfigs.ofCluster(facts.tally().image());
        for (String name :
                List.of(
                        BrokerConfigs.DEFAULT_REPLICATION_FACTOR,
                        TopicConfigs.MIN_INSYNC_REPLICAS)) {
            if (brokers > 0 && ReplicationDefaults.loweredTo(configs, brokers).containsKey(name)) {
                String what =
                        "%s is %d, but the cluster has %s"
                                .formatted(
                                        name,
                                        configs.brokerInt(name),
                                        Effect.count(brokers, "broker"));
                found.add(
                        Finding.of(
                                Impact.SETTINGS_UNUSABLE,
                                "unusable/" + name,
                                what,
                                what,
                                null,
                                "A topic cannot be created unless it names a lower replication factor.",
                                "Add brokers, or set it to at most %d.".formatted(brokers),
                                Page.of("settings")));
            }
        }
    }

    private void controllers() {
        QuorumResponse quorum = facts.quorum();
        if (quorum == null) {
            return;
        }
        if (!quorum.hasLeader()) {
            String records = RecordAvailability.of(facts).describe();
            found.add(
                    Finding.of(
                            Impact.NO_CONTROLLER,
                            "quorum",
                            records,
                            "No active controller is responding",
                            null,
                            capitalized(records)
                                    + ". Topics and settings cannot be changed, and the partitions of a failed broker get no new leader.",
                            controllersToStart(quorum) + ": a majority must be up and reachable.",
                            Page.of("topology")));
            return;
        }
        for (Map.Entry<Integer, Controller> each : quorum.controllerViews().entrySet()) {
            if (!Boolean.TRUE.equals(each.getValue().up())) {
                add(
                        Impact.CONTROLLER_DOWN,
                        "controller/" + each.getKey(),
                        "Controller " + each.getKey() + " is down",
                        "The other controllers have a majority. Without one, no leader can be elected.",
                        "Start the controller. Check its log for why it stopped.",
                        Page.of("topology"));
            }
        }
    }

    /** A joined node's controller is in the process of its broker. */
    private String controllersToStart(QuorumResponse quorum) {
        var image = facts.tally().image();
        List<String> suspects =
                quorum.voters().stream()
                        .filter(each -> each.host() != null)
                        .filter(each ->
                                JoinedNode.brokerAt(image, each.host(), each.port())
                                        .filter(facts.responding()::contains)
                                        .isEmpty())
                        .map(each -> "%d (%s:%d)".formatted(each.id(), each.host(), each.port()))
                        .toList();
        return suspects.isEmpty()
                ? "Start the controllers"
                : "Check and start "
                        + (suspects.size() == 1 ? "controller " : "controllers ")
                        + String.join(", ", suspects);
    }

    private void partitions() {
        AffectedPartitions offline = facts.tally().withoutLeader();
        var incomplete = new RecoveryFindings(facts.tally().image());
        found.addAll(incomplete.findings());
        if (offline.partitions() > incomplete.partitions()) {
            boolean isOne = offline.partitions() == 1;
            add(
                    Impact.PARTITIONS_OFFLINE,
                    "offline",
                    (isOne
                                    ? "Partition " + offline.describe() + " is"
                                    : offline.partitions() + " partitions are")
                            + " offline",
                    (isOne ? "It can" : "They can")
                            + " be neither written nor read: no in-sync replica is up"
                            + (isOne ? "." : " (" + offline.describe() + ")."),
                    start(offline.brokers()),
                    topics(offline));
        }
        AffectedPartitions few = facts.tally().belowMinimum();
        if (few.partitions() > 0) {
            add(
                    Impact.WRITES_REFUSED,
                    "minimum",
                    partitions(few.partitions()) + " too few in-sync replicas",
                    "Writes with acks=all to "
                            + few.describe()
                            + " are rejected"
                            + notEnoughReplicasSuffix()
                            + ".",
                    start(few.brokers()),
                    topics(few));
        }
        facts.tally()
                .missing()
                .forEach((id, count) -> {
                    if (!facts.down().contains(id)) {
                        add(
                                Impact.REPLICAS_BEHIND,
                                "behind/" + id,
                                "Broker "
                                        + id
                                        + " is out of sync on "
                                        + count
                                        + (count == 1 ? " partition" : " partitions"),
                                "They have one fewer in-sync replica until it catches up.",
                                "Wait for it to catch up. If it does not, check its disk and network.",
                                Page.of("broker", id));
                    }
                });
    }

    private String notEnoughReplicasSuffix() {
        long count =
                facts.rejected().values().stream()
                        .flatMap(List::stream)
                        .filter(ClusterFindings::isNotEnoughReplicas)
                        .mapToLong(RejectedWrites::count)
                        .sum();
        return count == 0 ? "" : ": " + count + " so far";
    }

    private static boolean isNotEnoughReplicas(RejectedWrites rejected) {
        return rejected.reason().startsWith(ErrorCode.NOT_ENOUGH_REPLICAS.name());
    }

    /**
     * Adds a finding for each broker whose disk rejects writes. A lack of replicas is reported from
     * the metadata instead.
     */
    private Set<Integer> diskRejections() {
        Set<Integer> rejecting = new HashSet<>();
        facts.rejected()
                .forEach((broker, all) -> {
                    List<RejectedWrites> ofDisk =
                            all.stream().filter(each -> !isNotEnoughReplicas(each)).toList();
                    if (!ofDisk.isEmpty()) {
                        rejecting.add(broker);
                        diskRejection(broker, ofDisk);
                    }
                });
        return rejecting;
    }

    /** The broker's message has the cause before the first colon and the remedy after it. */
    private void diskRejection(int broker, List<RejectedWrites> rejected) {
        RejectedWrites first = rejected.getFirst();
        int at = first.message().indexOf(": ");
        String cause = at < 0 ? first.message() : first.message().substring(0, at);
        String remedy =
                at < 0
                        ? "See the broker's log"
                        : capitalized(withoutDetail(first.message().substring(at + 2)));
        long count = rejected.stream().mapToLong(RejectedWrites::count).sum();
        long sinceMs = rejected.stream().mapToLong(RejectedWrites::sinceMs).min().orElse(0);
        List<String> topics = rejected.stream().map(RejectedWrites::topic).distinct().toList();
        int more = topics.size() - TOPICS_MAX;
        String brief = "broker " + broker + " is rejecting writes: " + cause;
        found.add(
                Finding.of(
                        Impact.WRITES_REFUSED,
                        "refused/" + broker,
                        brief,
                        capitalized(brief),
                        sinceMs,
                        (count == 1 ? "1 write to " : count + " writes to ")
                                + topics.stream()
                                        .limit(TOPICS_MAX)
                                        .collect(Collectors.joining(", "))
                                + (more > 0 ? " and " + more + " more topics" : "")
                                + (count == 1 ? " was" : " were")
                                + " rejected. Reads are not affected.",
                        remedy + "." + largestTopics(broker),
                        Page.of("broker", broker)));
    }

    /** Removes a trailing parenthetical, which is meant for logs. */
    private static String withoutDetail(String remedy) {
        int detail = remedy.lastIndexOf(" (");
        return detail > 0 && remedy.endsWith(")") ? remedy.substring(0, detail) : remedy;
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void disks(int broker, Map<String, Disk> disks, Set<Integer> rejecting) {
        disks.forEach((path, disk) -> {
            if (disk.offline()) {
                add(
                        Impact.DISK_FAILED,
                        "disk/" + broker + path,
                        "Broker " + broker + " has a failed disk at " + path,
                        "Its partitions on that disk have one fewer replica, or are offline.",
                        "Replace the disk, then restart the broker.",
                        Page.of("broker", broker));
            } else if (DiskSpace.isAlmostFull(disk) && !rejecting.contains(broker)) {
                add(
                        Impact.DISK_ALMOST_FULL,
                        "disk/" + broker + path,
                        "Broker "
                                + broker
                                + " has "
                                + DiskSpace.percentLeft(disk)
                                + " % disk space left",
                        "It will reject writes shortly before " + path + " is full.",
                        "Add disk space, or keep less on disk: lower local.retention.ms of a tiered topic, or the retention of any other."
                                + largestTopics(broker),
                        Page.of("broker", broker));
            }
        });
    }

    private String largestTopics(int broker) {
        boolean isAlmostFull =
                facts.disks().getOrDefault(broker, Map.of()).values().stream()
                        .anyMatch(DiskSpace::isAlmostFull);
        List<String> topics = isAlmostFull ? facts.largestTopics().apply(broker) : List.of();
        return topics.isEmpty()
                ? ""
                : " Largest topics on this broker: "
                        + String.join(", ", topics)
                        + "."
                        + facts.holders().apply(broker);
    }

    private void add(
            Impact impact, String key, String what, String effect, String advice, Page page) {
        found.add(Finding.of(impact, key, "", what, null, effect, advice, page));
    }

    private static String partitions(int count) {
        return count == 1 ? "1 partition has" : count + " partitions have";
    }

    private String start(Collection<Integer> lacking) {
        List<Integer> down =
                lacking.stream()
                        .filter(facts.down()::contains)
                        .sorted(Comparator.naturalOrder())
                        .toList();
        if (down.isEmpty()) {
            return "Check the disks and network of the brokers that host their replicas.";
        }
        return "Start "
                + (down.size() == 1 ? "broker " : "brokers ")
                + down.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + ".";
    }

    private static Page topics(AffectedPartitions partitions) {
        return partitions.hasSingleTopic()
                ? Page.of("topic", partitions.firstTopic())
                : Page.of("topics");
    }
}
