package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.RecordsDeleted;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimControllers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Administers the tiered topic. Any of its requests may be rejected or lost. */
final class TierOperator {
    static final String TOPIC = "events";

    private final Stage stage;
    private final SimStore store;
    private final List<TierAction> actions;
    private boolean isElecting;

    TierOperator(Stage stage, SimStore store, List<TierAction> actions) {
        this.stage = stage;
        this.store = store;
        this.actions = actions;
    }

    void create() {
        int replicas = stage.anyOf(2, 3);
        List<List<Integer>> assignment =
                Stream.generate(() -> anyBrokers(replicas)).limit(stage.anyOf(1, 2)).toList();
        var settings = new HashMap<String, String>();
        settings.put(TierConfigs.ENABLE, "true");
        settings.put(TierConfigs.DELETE_ON_DISABLE, "true");
        settings.put(
                TopicConfigs.MIN_INSYNC_REPLICAS,
                actions.contains(TierAction.UNCLEAN_ELECTION) ? "1" : stage.anyOf("1", "2"));
        settings.put(TopicConfigs.SEGMENT_MS, stage.anyOf("30", "200", "60000"));
        settings.put(TopicConfigs.FILE_DELETE_DELAY_MS, stage.anyOf("0", "1000"));
        settings.put(
                TopicConfigs.RETENTION_MS,
                actions.contains(TierAction.EXPIRE_BY_TIME) ? stage.anyOf("2000", "5000") : "-1");
        settings.put(
                TopicConfigs.RETENTION_BYTES,
                actions.contains(TierAction.EXPIRE_BY_SIZE) ? stage.anyOf("3000", "12000") : "-1");
        if (stage.oneIn(2)) {
            settings.put(TierConfigs.LOCAL_RETENTION_MS, stage.anyOf("0", "200", "1000"));
        } else {
            settings.put(TierConfigs.LOCAL_RETENTION_BYTES, stage.anyOf("0", "500", "2000"));
        }
        settings.put(TierConfigs.COPY_LAG_MS, stage.anyOf("0", "0", "300", "-1"));
        stage.propose(new CreateTopic(TOPIC, assignment.size(), replicas, assignment, settings));
    }

    void perform(TierAction action, TierModel on) {
        stage.note(action, on.id);
        switch (action) {
            case PURGE -> purge(on);
            case PAUSE -> setForAWhile(TierConfigs.COPY_DISABLE, true);
            case DISABLE -> {
                set(Map.of(TierConfigs.DELETE_ON_DISABLE, "true"));
                setForAWhile(TierConfigs.ENABLE, false);
            }
            case RECREATE_TOPIC -> {
                // Rarely, so that a topic has time to fill.
                if (stage.oneIn(3)) {
                    stage.mark(TierPath.TOPIC_RECREATED);
                    stage.propose(new DeleteTopic(on.id.topicId()));
                    stage.between(0, 300, this::create);
                }
            }
            case REASSIGN -> reassign(on, anyBrokers(stage.anyOf(2, 3)));
            case ELECT_PREFERRED_LEADERS -> {
                reassign(on, on.assigned().targetReplicas().reversed());
                stage.propose(new ElectLeaders(false, null));
            }
            case UNCLEAN_ELECTION -> electUncleanly(on);
            case STORE_OUTAGE -> {
                anyBrokers(stage.anyOf(1, stage.world.brokers().size())).forEach(store::cutOff);
                stage.between(0, 3_000, store::reconnect);
            }
            case STALL_COMMITS ->
                    stage.world
                            .network()
                            .stall(
                                    Math.max(1, on.assigned().leader()),
                                    SimControllers.ID,
                                    stage.random.nextLong(2_500 * Stage.MS));
            // These are settings of the run.
            case EXPIRE_BY_TIME, EXPIRE_BY_SIZE, QUEUE, NEIGHBOURS, OTHER_STORE, SAME_END -> {}
        }
    }

    void reassign(TierModel of, List<Integer> target) {
        stage.propose(new ReassignPartitions(true, List.of(new Reassignment(nameOf(of), target))));
    }

    private static PartitionName nameOf(TierModel model) {
        return new PartitionName(TOPIC, model.id.partition());
    }

    private void purge(TierModel in) {
        long from = Math.min(in.mustStartAt(), in.endOffset());
        long offset =
                stage.oneIn(8)
                        ? in.endOffset()
                        : from + stage.random.nextLong((in.endOffset() - from) / 2 + 1);
        purge(in, offset);
    }

    /** Purges what the guide says, and returns whether no gap is left. */
    boolean closeGap(TierModel in) {
        return purgeTo(in, Math.min(in.gapEndOffset(), in.endOffset()));
    }

    /** Requests the purge if necessary, and returns whether it is done. */
    boolean purgeTo(TierModel in, long offset) {
        if (offset > in.mustStartAt()) {
            purge(in, offset);
        }
        return offset <= in.mustStartAt();
    }

    private void purge(TierModel in, long offset) {
        int uncleanEpoch = in.uncleanEpoch();
        in.onPurgeRequested(offset);
        stage.toLeader(
                in,
                leader -> {
                    var _ =
                            leader.deleteRecordsBefore(offset)
                                    .thenAccept(result -> {
                                        PartitionView view = leader.view();
                                        if (result instanceof RecordsDeleted.Done
                                                && view != null
                                                && view.leaderEpoch() >= uncleanEpoch
                                                && in.uncleanEpoch() == uncleanEpoch) {
                                            stage.mark(TierPath.PURGED);
                                            in.onPurged(offset);
                                        }
                                    });
                });
    }

    private void setForAWhile(String flag, boolean value) {
        set(Map.of(flag, String.valueOf(value)));
        stage.between(0, stage.anyOf(20, 1_500), () -> set(Map.of(flag, String.valueOf(!value))));
    }

    void set(Map<String, String> settings) {
        List<ConfigEdit> edits =
                new TreeMap<>(settings)
                        .entrySet().stream()
                                .map(each ->
                                        new ConfigEdit(
                                                each.getKey(),
                                                ConfigEdit.Operation.SET,
                                                each.getValue()))
                                .toList();
        stage.propose(new AlterConfigs(ConfigResource.topic(TOPIC), edits, false));
    }

    /**
     * Elects a replica that lacks records. Electing the first leader again makes their logs
     * conflict.
     */
    private void electUncleanly(TierModel in) {
        int first = in.assigned().leader();
        int behind = stage.anyIn(in.assigned().replicas());
        if (isElecting || first < 1 || behind == first) {
            return;
        }
        isElecting = true;
        Runnable end =
                () -> {
                    stage.world.brokers().forEach(SimBroker::start);
                    isElecting = false;
                };
        stage.world.broker(behind).kill();
        if (!stage.oneIn(3)) {
            // Its log then extends beyond what its successor uploads.
            store.cutOff(first);
        }
        stage.between(
                1_000,
                2_500,
                () ->
                        failOver(
                                in,
                                behind,
                                () -> {
                                    store.reconnect();
                                    stage.between(
                                            300,
                                            1_500,
                                            stage.oneIn(2) ? end : () -> failOver(in, first, end));
                                }));
    }

    void failOver(TierModel in, int to, Runnable then) {
        in.assigned().replicas().stream()
                .filter(id -> id != to)
                .forEach(id -> stage.world.broker(id).kill());
        stage.world.broker(to).start();
        awaitElection(in, to, 30, then);
    }

    private void awaitElection(TierModel in, int of, int attempts, Runnable then) {
        if (attempts == 0 || in.assigned().leader() == of) {
            then.run();
        } else {
            stage.propose(new ElectLeaders(true, List.of(nameOf(in))));
            stage.between(100, 200, () -> awaitElection(in, of, attempts - 1, then));
        }
    }

    List<Integer> anyBrokers(int count) {
        var ids = new ArrayList<>(stage.world.brokers().stream().map(SimBroker::id).toList());
        Collections.shuffle(ids, stage.random);
        return ids.subList(0, count);
    }
}
