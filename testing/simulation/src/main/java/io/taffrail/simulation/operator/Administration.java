package io.taffrail.simulation.operator;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.controller.decide.RebalanceRules;
import io.taffrail.kernel.balance.RebalancePlan;
import io.taffrail.kernel.balance.RebalancePlanner;
import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.MetadataEvent.ReplicaReported;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operator's requests to the controllers. Any of them may be rejected or lost. */
final class Administration {

    private static final List<String> POLICIES = List.of("delete", "compact", "compact,delete");
    private static final List<String> SEGMENT_MS = List.of("20", "100", "500", "60000");
    private static final List<String> FILE_DELETE_DELAY_MS = List.of("0", "60000");

    private final SimWorld world;
    private final Redundancy redundancy;
    private final Agenda agenda;
    private final Random random;

    Administration(SimWorld world, Redundancy redundancy, Agenda agenda, Random random) {
        this.world = world;
        this.redundancy = redundancy;
        this.agenda = agenda;
        this.random = random;
    }

    void create(String topic) {
        int replicas = 2 + random.nextInt(2);
        List<List<Integer>> assignment =
                Stream.generate(() -> anyBrokers(replicas)).limit(1 + random.nextInt(2)).toList();
        var configs = new HashMap<String, String>();
        configs.put(TopicConfigs.CLEANUP_POLICY, agenda.anyOf(POLICIES));
        configs.put(TopicConfigs.MIN_INSYNC_REPLICAS, String.valueOf(1 + random.nextInt(2)));
        configs.put(TopicConfigs.SEGMENT_MS, agenda.anyOf(SEGMENT_MS));
        configs.put(TopicConfigs.FILE_DELETE_DELAY_MS, agenda.anyOf(FILE_DELETE_DELAY_MS));
        configs.putAll(
                Map.of(
                        TopicConfigs.RETENTION_MS, "-1",
                        TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO, "0.01",
                        TopicConfigs.DELETE_RETENTION_MS, "100"));
        var command = new CreateTopic(topic, assignment.size(), replicas, assignment, configs);
        world.controllers().propose(command, _ -> {});
    }

    void recreate(String topic) {
        TopicImage present = world.controllers().image().topic(topic);
        if (present != null) {
            propose(Action.RECREATE_TOPIC, new DeleteTopic(present.id()));
        }
        agenda.within(300, () -> create(topic));
    }

    void deleteIfAbandoned(PartitionModel partition) {
        if (partition.isAbandoned()) {
            world.controllers().propose(new DeleteTopic(partition.topicId), _ -> {});
        }
    }

    /**
     * Changes the policy twice, so that the second change races with the work that the first one
     * started.
     */
    void changePolicy(String topic) {
        setPolicy(topic);
        agenda.within(1_000, () -> setPolicy(topic));
    }

    private void setPolicy(String topic) {
        String policy = agenda.anyOf(POLICIES);
        set(Action.CLEANUP_POLICY, topic, TopicConfigs.CLEANUP_POLICY, policy);
    }

    void changeFlushMessages(String topic) {
        redundancy.onFlushMessagesRaised();
        String messages = agenda.anyOf(List.of("1", "10", "100000"));
        set(Action.FLUSH_MESSAGES, topic, TopicConfigs.FLUSH_MESSAGES, messages);
    }

    void changeMinInSync(String topic) {
        String replicas = String.valueOf(1 + random.nextInt(3));
        set(Action.MIN_INSYNC_REPLICAS, topic, TopicConfigs.MIN_INSYNC_REPLICAS, replicas);
    }

    void changeFileDeleteDelay(String topic) {
        String delayMs = agenda.anyOf(FILE_DELETE_DELAY_MS);
        set(Action.FILE_DELETE_DELAY, topic, TopicConfigs.FILE_DELETE_DELAY_MS, delayMs);
    }

    void changeSegmentMs(String topic) {
        set(Action.SEGMENT_MS, topic, TopicConfigs.SEGMENT_MS, agenda.anyOf(SEGMENT_MS));
    }

    private void set(Action action, String topic, String key, String value) {
        var edit = new ConfigEdit(key, ConfigEdit.Operation.SET, value);
        propose(action, new AlterConfigs(ConfigResource.topic(topic), List.of(edit), false));
    }

    void reassign(PartitionModel partition) {
        reassign(Action.REASSIGN, partition, anyBrokers(1 + random.nextInt(3)));
        if (random.nextInt(3) == 0) {
            agenda.within(500, () -> reassign(Action.REASSIGN, partition, null));
        }
    }

    /**
     * Balances the cluster or drains a broker, with random partition sizes. Sometimes cancels all
     * moves later.
     */
    void rebalance() {
        MetadataImage image = world.controllers().image();
        RebalanceState running = RebalanceState.of(image);
        if (running != null) {
            RebalanceRules.finish(image, running)
                    .forEach(command -> world.controllers().propose(command, _ -> {}));
            return;
        }
        int leaving = random.nextInt(2 * world.brokers().size());
        int factor = random.nextInt(4);
        List<RebalancePlan.Broker> brokers =
                world.brokers().stream()
                        .map(each ->
                                new RebalancePlan.Broker(
                                        each.id(),
                                        "",
                                        Long.MAX_VALUE / 2,
                                        each.id() == leaving
                                                ? RebalancePlan.Use.LEAVING
                                                : RebalancePlan.Use.OPEN))
                        .toList();
        List<RebalancePlan.Partition> partitions =
                image.topics().stream()
                        .flatMap(topic ->
                                topic.partitions().stream()
                                        .map(each ->
                                                new RebalancePlan.Partition(
                                                        topic.name(),
                                                        each.partition(),
                                                        each.targetReplicas(),
                                                        random.nextLong(1L << 32),
                                                        Math.max(
                                                                factor,
                                                                each.targetReplicas().size()),
                                                        each.hasLeader())))
                        .toList();
        List<Reassignment> moves =
                RebalancePlanner.balance(brokers, partitions).moves().stream()
                        .map(each ->
                                new Reassignment(
                                        new PartitionName(
                                                each.partition().topic(),
                                                each.partition().partition()),
                                        each.target()))
                        .toList();
        if (moves.isEmpty() || !redundancy.tryReassign()) {
            return;
        }
        var state = new RebalanceState(0, moves.size(), 0, factor, factor == 3 ? 2 : 0, true);
        var edit = new ConfigEdit(RebalanceConfigs.STATE, ConfigEdit.Operation.SET, state.encode());
        world.controllers()
                .propose(
                        new AlterConfigs(ConfigResource.ALL_BROKERS, List.of(edit), false),
                        _ -> {});
        propose(Action.REASSIGN, new ReassignPartitions(true, moves));
        if (random.nextInt(3) == 0) {
            agenda.within(
                    500,
                    () -> {
                        if (redundancy.tryReassign()) {
                            propose(
                                    Action.REASSIGN,
                                    new ReassignPartitions(
                                            true,
                                            moves.stream()
                                                    .map(each ->
                                                            new Reassignment(
                                                                    each.partition(), null))
                                                    .toList()));
                        }
                    });
        }
    }

    void moveOffStoppedBroker(PartitionModel partition) {
        List<Integer> replicas = partition.image().targetReplicas();
        SimBroker broker = world.broker(agenda.anyOf(replicas));
        List<Integer> others = replicas.stream().filter(id -> id != broker.id()).toList();
        Runnable back = () -> reassign(Action.MOVE_OFF_STOPPED_BROKER, partition, replicas);
        broker.stop();
        agenda.within(
                300,
                () -> {
                    reassign(Action.MOVE_OFF_STOPPED_BROKER, partition, others);
                    agenda.within(
                            3_000,
                            () -> {
                                // The replica moves back before or after the start, or never.
                                if (random.nextInt(4) > 0) {
                                    agenda.within(500, back);
                                }
                                agenda.within(500, broker::start);
                            });
                });
    }

    /**
     * @param target the new replicas, or null to cancel the reassignment
     */
    private void reassign(Action action, PartitionModel of, @Nullable List<Integer> target) {
        if (redundancy.tryReassign()) {
            var move = new Reassignment(new PartitionName(of.topic, of.partition), target);
            propose(action, new ReassignPartitions(true, List.of(move)));
        }
    }

    void electPreferredLeaders() {
        propose(Action.ELECT_PREFERRED_LEADERS, new ElectLeaders(false, null));
    }

    /**
     * Known limit: if a disk was replaced and the other eligible replicas may be incomplete,
     * nothing proves that any log is complete. The unclean election must still lose no records.
     */
    void electIfReplacedDiskBlocks(PartitionModel partition) {
        MetadataImage image = world.controllers().image();
        List<LogReport> reports =
                image.recovery().reports(partition.topicId, partition.partition).values().stream()
                        .filter(each -> isOfServingProcess(image, each))
                        .map(ReplicaReported::log)
                        .toList();
        if (partition.image().isr().isEmpty()
                && partition.image().elr().isEmpty()
                && reports.size() == partition.image().replicas().size()
                && reports.stream().anyMatch(log -> log.committedEnd() == LogReport.UNKNOWN_END)) {
            var name = new PartitionName(partition.topic, partition.partition);
            world.controllers().propose(new ElectLeaders(true, List.of(name)), _ -> {});
        }
    }

    private boolean isOfServingProcess(MetadataImage image, ReplicaReported report) {
        NodeImage node = image.node(report.nodeId());
        return node != null
                && node.epoch() == report.nodeEpoch()
                && world.broker(report.nodeId()).isServing();
    }

    private List<Integer> anyBrokers(int count) {
        var ids = new ArrayList<>(world.brokers().stream().map(SimBroker::id).toList());
        Collections.shuffle(ids, random);
        return ids.subList(0, count);
    }

    private void propose(Action action, ControllerCommand command) {
        world.controllers()
                .propose(
                        command,
                        reply -> {
                            if (!(reply instanceof CommandReply.Rejected)) {
                                agenda.note(action, reply);
                            }
                        });
    }
}
