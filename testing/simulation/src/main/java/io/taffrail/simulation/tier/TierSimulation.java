package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.tier.TierLimits;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.ChangeTiersRequest;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimTiering;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A tiered topic on three or four brokers, in virtual time, from one seed. Clients write and read
 * while the cluster and the object store have faults, and an operator administers the topic. Then
 * the cluster must recover, work without the store, upload everything, and leave no unused object.
 */
public final class TierSimulation {
    private static final long MS = Stage.MS;
    private static final long HEAL_MS_MAX = 90_000;
    private static final long POLL_MS = 50;
    private static final int NO_CRASH = -1;

    private final Stage stage;
    private final SimWorld world;
    private final SimStore store;
    private final List<TierAction> actions;
    private final SimFaults faults;
    private final TierOperator operator;
    private final TierWriters writers;
    private final TierReader reader;
    private final TierLimits limits;
    private final Map<NodeMemory.Use, Integer> poolBytes;
    private final Map<PartitionId, TierModel> models = new LinkedHashMap<>();
    private final int crashStep;
    private List<TierModel> existing = List.of();
    private MetadataImage image = MetadataImage.EMPTY;
    private int steps;
    private boolean hasRival;
    private long events;

    public TierSimulation(long seed) {
        this(seed, NO_CRASH);
    }

    /**
     * A short run whose only fault is the crash of a broker after one of its steps: a request to
     * the store, or a commit.
     */
    public static TierSimulation crashingAt(long seed, int step) {
        return new TierSimulation(seed, step);
    }

    private TierSimulation(long seed, int crashStep) {
        // Random gives nearly the same first values for neighbouring seeds.
        var random = new Random(new SplittableRandom(seed).nextLong());
        int brokers = 3 + random.nextInt(2);
        this.crashStep = crashStep;
        world = SimWorld.of(random, brokers, new ClusterChecker(brokers, 0, 1), false);
        stage = new Stage(world, random);
        store = new SimStore(stage, "sim://bucket/");
        actions =
                crashStep == NO_CRASH
                        ? Arrays.stream(TierAction.values())
                                .filter(each ->
                                        stage.oneIn(
                                                each.compareTo(TierAction.NEIGHBOURS) >= 0 ? 8 : 3))
                                .toList()
                        : List.of(TierAction.PURGE, TierAction.EXPIRE_BY_SIZE);
        faults =
                new SimFaults(
                        world, new Random(random.nextLong()), excludedFaults(), SimBroker::crash);
        operator = new TierOperator(stage, store, actions);
        writers = new TierWriters(stage);
        reader = new TierReader(stage, 0);
        int blockBytes = stage.anyOf(200, 500, 1_500);
        limits =
                new TierLimits(
                        blockBytes,
                        blockBytes * stage.anyOf(1, 2, 4),
                        stage.anyOf(1_500, 1 << 20),
                        stage.anyOf(3, 8, 512),
                        stage.anyOf(3_000, 8_000));
        poolBytes =
                Map.of(
                        NodeMemory.Use.REMOTE_RECORDS,
                        stage.oneIn(2) ? 1 << 20 : 8 << 10,
                        NodeMemory.Use.REMOTE_INDEXES,
                        stage.anyOf(48 << 10, 1 << 20),
                        NodeMemory.Use.UPLOADS,
                        stage.anyOf(1 << 10, 1 << 20));
    }

    private Set<SimFaults.Kind> excludedFaults() {
        Set<SimFaults.Kind> excluded = EnumSet.of(SimFaults.Kind.ROT);
        if (actions.contains(TierAction.REASSIGN)
                || actions.contains(TierAction.UNCLEAN_ELECTION)
                || actions.contains(TierAction.RECREATE_TOPIC)
                || actions.contains(TierAction.STALL_COMMITS)) {
            // Together with these, it could destroy the last complete replica.
            excluded.add(SimFaults.Kind.WIPE);
        }
        if (actions.contains(TierAction.EXPIRE_BY_TIME)) {
            excluded.add(SimFaults.Kind.CLOCK);
        }
        return excluded;
    }

    /** Runs the simulation and returns how often each path was covered. */
    public Map<TierPath, Integer> run() {
        begin();
        if (crashStep == NO_CRASH) {
            runFaultPhase();
        } else {
            runUntilCrash();
        }
        settle();
        if (crashStep == NO_CRASH) {
            workWithoutStore();
            readEverything();
        }
        uploadEverything();
        if (crashStep == NO_CRASH) {
            changeLeaders();
        }
        await("unused objects to be deleted", () -> orphans().isEmpty());
        readEverything();
        if (actions.contains(TierAction.QUEUE)) {
            drainQueue();
        }
        if (actions.contains(TierAction.SAME_END)) {
            divergeToSameEnd(existing.getFirst());
        }
        if (actions.contains(TierAction.OTHER_STORE)) {
            useOtherStore();
        }
        if (actions.contains(TierAction.NEIGHBOURS)) {
            shareBucket();
        }
        checkStrayLogs();
        return stage.paths();
    }

    private void begin() {
        store.onDeleted(this::checkDeletion);
        world.network()
                .observe((request, _, _) -> {
                    if (request instanceof ChangeTiersRequest changes) {
                        onCommit(changes);
                    }
                });
        world.controllers().propose(new CreateCluster(), _ -> {});
        for (SimBroker broker : world.brokers()) {
            equip(broker, broker.id());
            broker.start();
        }
        await("brokers to register", () -> world.brokers().stream().allMatch(SimBroker::isServing));
        operator.create();
        await("the topic", () -> !existing.isEmpty());
    }

    private void equip(SimBroker broker, int node) {
        broker.configure(
                Map.of(
                        BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS,
                        "250",
                        TierConfigs.TASK_INTERVAL_MS,
                        "500"));
        broker.useStore(new SimTiering(process -> store.connect(node, process), limits, poolBytes));
    }

    /** A copy of the request can arrive much later, also after its sender has died. */
    private void onCommit(ChangeTiersRequest request) {
        if (crashStep != NO_CRASH) {
            stage.next(() -> onStep(request.nodeId()));
        } else if (stage.oneIn(8)) {
            world.scheduler()
                    .after(
                            stage.random.nextLong(5_000 * MS),
                            () ->
                                    stage.propose(
                                            new ChangeTiers(request.nodeId(), request.changes())));
        }
    }

    private void runFaultPhase() {
        long endNs = nowNs() + (4_000 + stage.random.nextInt(7_000)) * MS;
        BooleanSupplier isRunning = () -> nowNs() < endNs;
        store.degrade();
        work(isRunning);
        stage.repeat(
                isRunning,
                300 + stage.random.nextInt(3_000),
                () -> {
                    faults.inject();
                    stage.hadFullDisk = faults.hasInjected(SimFaults.Kind.DISK_FULL);
                });
        if (!actions.isEmpty()) {
            stage.repeat(
                    isRunning,
                    200 + stage.random.nextInt(1_000),
                    () -> onAny(each -> operator.perform(stage.anyIn(actions), each)));
        }
        await("the faults to end", () -> nowNs() >= endNs);
        store.heal();
    }

    private void work(BooleanSupplier isRunning) {
        stage.repeat(isRunning, 20, () -> onAny(writers::write));
        stage.repeat(isRunning, 300, () -> onAny(writers::endHangingTransactions));
        for (int number = 1; number <= 3; number++) {
            var other = new TierReader(stage, number);
            stage.repeat(isRunning, 150, () -> onAny(other::act));
        }
    }

    private void runUntilCrash() {
        long endNs = nowNs() + 1_500 * MS;
        store.onStep(this::onStep);
        work(() -> nowNs() < endNs);
        stage.between(1_000, 1_001, () -> onAny(each -> operator.perform(TierAction.PURGE, each)));
        await("the writes", () -> nowNs() >= endNs);
    }

    private void onStep(int brokerId) {
        if (steps++ == crashStep) {
            SimBroker broker = world.broker(brokerId);
            stage.mark(TierPath.CRASHED_AT_STEP);
            if (crashStep % 2 == 0) {
                broker.crash();
            } else {
                broker.kill();
            }
            stage.between(0, 1_000, broker::start);
        }
    }

    private void onAny(Consumer<TierModel> task) {
        if (!existing.isEmpty()) {
            task.accept(stage.anyIn(existing));
        }
    }

    private void settle() {
        await(
                "the operator to finish",
                () -> {
                    if (!faults.isAnyInProgress()) {
                        faults.heal();
                    }
                    return stage.isIdle() && !faults.isAnyInProgress();
                });
        if (existing.isEmpty()) {
            operator.create();
            await("the topic", () -> !existing.isEmpty());
        }
        await(
                "the cluster to recover",
                () -> {
                    existing.forEach(writers::endHangingTransactions);
                    return writers.finish()
                            && existing.stream()
                                    .allMatch(each -> isInSync(each) && operator.closeGap(each));
                });
    }

    private boolean isInSync(TierModel model) {
        PartitionImage assigned = model.assigned();
        return assigned.hasLeader()
                && !assigned.isReassigning()
                && assigned.isr().size() == assigned.replicas().size()
                && allReplicas(
                        model,
                        view ->
                                view.leaderEpoch() == assigned.leaderEpoch()
                                        && view.log().endOffset() == model.endOffset()
                                        && view.lastStableOffset() == model.endOffset());
    }

    private boolean allReplicas(TierModel of, Predicate<PartitionView> condition) {
        return of.assigned().replicas().stream()
                .map(id -> stage.view(id, of))
                .allMatch(view -> view != null && condition.test(view));
    }

    /** Producers and the readers of their records must not notice an outage. */
    private void workWithoutStore() {
        world.brokers().forEach(each -> store.cutOff(each.id()));
        for (TierModel model : existing) {
            long startOffset = model.endOffset();
            await(
                    "writes without the store",
                    () -> {
                        writers.write(model);
                        return model.endOffset() >= startOffset + 20;
                    });
            await("transactions without the store", writers::finish);
            PartitionView view =
                    Objects.requireNonNull(stage.view(model.assigned().leader(), model));
            // A commit that is in flight can still remove local records.
            read(
                    model,
                    Math.max(
                            view.log().logStartOffset(),
                            Math.max(startOffset, model.tier().endOffset())),
                    true);
        }
        store.reconnect();
    }

    private void uploadEverything() {
        operator.set(
                Map.of(
                        TierConfigs.ENABLE,
                        "true",
                        TierConfigs.COPY_DISABLE,
                        "false",
                        TierConfigs.LOCAL_RETENTION_MS,
                        "0",
                        TierConfigs.LOCAL_RETENTION_BYTES,
                        "0"));
        await(
                "uploads and retention",
                () ->
                        existing.stream()
                                .allMatch(each ->
                                        each.isRetained(limits.blockBytes())
                                                && allReplicas(
                                                        each,
                                                        view -> view.log().sizeInBytes() == 0)));
    }

    /** New replicas have no local record, and must still recognize retries. */
    private void changeLeaders() {
        for (TierModel model : existing) {
            var target = new ArrayList<>(operator.anyBrokers(world.brokers().size()));
            target.sort(Comparator.comparing(id -> model.assigned().hasReplica(id)));
            operator.reassign(model, target.subList(0, 2));
        }
        pass(200);
        settle();
        stage.propose(new ElectLeaders(false, null));
        if (stage.oneIn(2)) {
            world.brokers()
                    .forEach(
                            stage.<Consumer<SimBroker>>anyOf(
                                    SimBroker::stop, SimBroker::kill, SimBroker::crash));
        }
        pass(200);
        settle();
        existing.forEach(writers::repeatLastBatches);
        await("retries", writers::finish);
    }

    private void readEverything() {
        for (TierModel model : existing) {
            read(model, Math.max(0, model.mustStartAt() - 1), stage.random.nextBoolean());
            long lookups = reader.lookups() + 4;
            await(
                    "lookups",
                    () -> {
                        if (!reader.isWaiting() && reader.lookups() < lookups) {
                            reader.lookUp(model);
                        }
                        return !reader.isWaiting();
                    });
        }
    }

    private void read(TierModel model, long startOffset, boolean isReadCommitted) {
        reader.seek(model, startOffset, isReadCommitted, Long.MAX_VALUE);
        await(
                "a reader from offset " + startOffset,
                () -> {
                    reader.fetch();
                    return !reader.isWaiting() && reader.position() >= model.endOffset();
                });
    }

    private void drainQueue() {
        TierWorker.createQueue(stage);
        pass(200);
        for (TierModel model : existing) {
            await("the queue to drain", new TierWorker(stage, model)::work);
        }
    }

    /** The leader has no local record to compare, and after a purge no uploaded one either. */
    private void divergeToSameEnd(TierModel model) {
        operator.set(Map.of(TopicConfigs.MIN_INSYNC_REPLICAS, "1"));
        operator.reassign(model, operator.anyBrokers(2));
        pass(200);
        settle();
        uploadEverything();
        int former = model.assigned().leader();
        int behind =
                model.assigned().replicas().stream()
                        .filter(id -> id != former)
                        .findFirst()
                        .orElseThrow();
        long endOffset = model.endOffset() + 1;
        world.broker(behind).kill();
        await("the follower to leave", () -> model.assigned().isr().size() == 1);
        store.cutOff(former);
        writers.writeOne(model, true);
        await("the record that is lost", () -> model.endOffset() == endOffset);
        operator.failOver(model, behind, store::reconnect);
        await("the election", () -> model.assigned().leader() == behind && stage.isIdle());
        writers.writeOne(model, false);
        await(
                "its upload",
                () ->
                        stage.view(behind, model) instanceof PartitionView view
                                && view.log().logStartOffset() == endOffset);
        if (stage.oneIn(2)) {
            await("the purge", () -> operator.purgeTo(model, endOffset));
        }
        world.broker(former).start();
        settle();
        if (!allReplicas(model, view -> view.log().firstOpenTransactionOffset() < 0)) {
            throw new Violation("a replica of %s keeps a transaction that was lost", model);
        }
    }

    /** An upload to the copy would commit a tier whose objects the cluster's store lacks. */
    private void useOtherStore() {
        SimBroker moved = stage.anyIn(world.brokers());
        operator.set(Map.of(TopicConfigs.MIN_INSYNC_REPLICAS, "1"));
        existing.forEach(each -> operator.reassign(each, List.of(moved.id())));
        pass(200);
        settle();
        uploadEverything();
        var copy = new SimStore(stage, "sim://copy/");
        copy.objects().putAll(store.objects());
        restartWith(moved, copy);
        long endNs = nowNs() + 2_000 * MS;
        work(() -> nowNs() < endNs);
        settle();
        restartWith(moved, store);
        uploadEverything();
        readEverything();
    }

    private void restartWith(SimBroker broker, SimStore next) {
        broker.kill();
        broker.useStore(
                new SimTiering(process -> next.connect(broker.id(), process), limits, poolBytes));
        broker.start();
        await("the restart", broker::isServing);
        settle();
    }

    private void shareBucket() {
        var neighbours = new Neighbours(stage, store, this::equip);
        hasRival = true;
        neighbours.startUnrelated();
        neighbours.startCopy();
        long endNs = nowNs() + 3_000 * MS;
        work(() -> nowNs() < endNs);
        settle();
        await("the copy to be reported", () -> tierings().allMatch(each -> each.rival() != null));
        stage.mark(TierPath.RIVAL_REPORTED);
        neighbours.remove();
        await(
                "deletions to resume",
                () -> tierings().allMatch(each -> each.rival() == null && each.mayDelete()));
        readEverything();
    }

    private Stream<Tiering> tierings() {
        return world.brokers().stream()
                .map(SimBroker::incarnation)
                .filter(Objects::nonNull)
                .map(SimBrokerIncarnation::tiering)
                .filter(Objects::nonNull);
    }

    /** Also the marks of processes that have ended. */
    private List<String> orphans() {
        var orphans = new ArrayList<>(store.keys(image.clusterId() + "/"));
        existing.forEach(each -> orphans.removeAll(each.neededKeys()));
        image.nodes()
                .forEach(node ->
                        orphans.removeIf(key -> key.contains("_" + node.incarnationId() + "_")));
        return orphans;
    }

    private void checkDeletion(String key) {
        if (existing.stream().anyMatch(each -> each.neededKeys().contains(key))) {
            world.scheduler()
                    .fail(new Violation("%s is deleted, but a tier needs it: %s", key, existing));
        }
    }

    /** A leader that restarts a log with records keeps a copy of them. */
    private void checkStrayLogs() {
        for (SimBroker broker : world.brokers()) {
            for (Path file : broker.disk().allFiles()) {
                if (!stage.paths().containsKey(TierPath.UNCLEAN_ELECTION)
                        && !stage.hadFullDisk
                        && file.toString().contains("-stray")
                        && existing.stream()
                                .anyMatch(each ->
                                        file.toString().contains(each.id.topicId().toString()))) {
                    throw new Violation(
                            "broker %d has set %s aside without an unclean election",
                            broker.id(), file);
                }
            }
        }
    }

    private void checkAlarms() {
        tierings()
                .forEach(each -> {
                    if (each.rival() != null && !hasRival) {
                        throw new Violation("a false alarm: %s", each.rival());
                    }
                    if (each.counters().unreadable() > 0
                            && models.values().stream()
                                    .allMatch(model -> model.gapEndOffset() == 0)) {
                        throw new Violation(
                                "a broker reports a missing or corrupt object: %s", existing);
                    }
                });
    }

    private void pass(long ms) {
        for (long untilNs = nowNs() + ms * MS; nowNs() < untilNs; events++) {
            world.scheduler().step();
            if (image != stage.image()) {
                follow(stage.image());
            }
            existing.forEach(TierModel::observe);
        }
        checkAlarms();
    }

    private void follow(MetadataImage next) {
        image = next;
        TopicImage topic = image.topic(TierOperator.TOPIC);
        if (topic != null) {
            for (PartitionImage each : topic.partitions()) {
                models.computeIfAbsent(
                        new PartitionId(topic.name(), topic.id(), each.partition()),
                        _ -> new TierModel(stage, store, topic, each));
            }
        }
        models.values().forEach(each -> each.follow(next));
        existing = models.values().stream().filter(each -> !each.isDeleted()).toList();
    }

    private void await(String what, BooleanSupplier condition) {
        stage.note("waiting for", what);
        long deadlineNs = nowNs() + HEAL_MS_MAX * MS;
        while (!condition.getAsBoolean()) {
            if (nowNs() > deadlineNs) {
                throw new Violation(
                        "waited %d ms for %s: %s; unused objects: %s",
                        HEAL_MS_MAX, what, existing, orphans().stream().limit(3).toList());
            }
            pass(POLL_MS);
        }
    }

    private long nowNs() {
        return world.scheduler().nowNs();
    }

    /** The actions that the seed enables. */
    public List<TierAction> actions() {
        return actions;
    }

    public long events() {
        return events;
    }

    @Override
    public String toString() {
        return "actions %s, faults %s, %s".formatted(actions, faults, limits);
    }
}
