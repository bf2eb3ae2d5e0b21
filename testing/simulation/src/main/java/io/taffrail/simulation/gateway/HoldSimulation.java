package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.controller.command.ControllerCommand.ChangeQueues;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueChange;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.tier.ClusterStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A topic whose own or default retention waits for consumer groups, a queue and its dead letters,
 * from one seed, while brokers and coordinators fail and replicas move. No replica and no tier
 * deletes a held record, and all of them delete the others.
 */
public final class HoldSimulation {

    static final String TOPIC = "jobs";
    private static final long MS = SimDeployment.MS;

    private final Random random;
    private final SimDeployment cluster;
    private final @Nullable ClusterStore store;
    private final @Nullable HeldQueue queue;
    private final List<String> groupNames;
    private final Map<PartitionId, List<HeldGroup>> partitions = new LinkedHashMap<>();

    /** Whether the topic inherits its retention, and names no group. */
    private final boolean isDefault;

    private boolean isHolding = true;
    private boolean wasUploaded;

    /**
     * @param deletedDuringFaults the offsets that retention deleted before the cluster was healed
     */
    public record Tally(long deletedDuringFaults, long redriven, boolean wasUploaded) {}

    public HoldSimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        isDefault = seed % 2 == 1;
        cluster = new SimDeployment(random);
        store = random.nextInt(3) == 0 ? new ClusterStore(cluster.world, random) : null;
        groupNames = List.of("billing", "audit").subList(0, random.nextInt(3));
        queue =
                groupNames.isEmpty() || random.nextBoolean()
                        ? new HeldQueue(cluster, random)
                        : null;
    }

    public Tally run() {
        begin();
        cluster.repeat(() -> isHolding, 10, () -> partitions.keySet().forEach(this::checkHeld));
        rewind();
        if (isDefault && queue != null) {
            startQueue(queue);
            cluster.repeat(() -> isHolding, 10, () -> checkLetters(queue));
        }
        cluster.set(
                isDefault ? ConfigResource.ALL_BROKERS : ConfigResource.topic(TOPIC),
                (isDefault ? "log." : "") + TopicConfigs.RETENTION_MS,
                Integer.toString(100 + random.nextInt(1_000)));
        runFaults();
        long deleted = partitions.keySet().stream().mapToLong(id -> leader(id).startOffset()).sum();
        deleteFinished();
        deleteRest();
        return new Tally(deleted, queue == null ? 0 : queue.redriven(), wasUploaded);
    }

    private void begin() {
        cluster.world
                .brokers()
                .forEach(each ->
                        each.configure(
                                Map.of(
                                        BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS,
                                        "200",
                                        TierConfigs.TASK_INTERVAL_MS,
                                        "500")));
        cluster.start();
        cluster.createTopic(CoordinatedTopics.CONSUMER_OFFSETS, 2);
        List<String> named = new ArrayList<>(groupNames);
        if (queue != null) {
            named.add(HeldQueue.GROUP);
            cluster.createTopic(QueueStateTopic.NAME, 1);
            cluster.createTopic(
                    HeldQueue.LETTERS,
                    1,
                    new TreeMap<>(
                            Map.of(
                                    TopicConfigs.MIN_INSYNC_REPLICAS,
                                    "2",
                                    TopicConfigs.SEGMENT_MS,
                                    "200")));
            cluster.set(
                    ConfigResource.group(HeldQueue.GROUP), ShareConfigs.OFFSET_RESET, "earliest");
            cluster.set(
                    ConfigResource.group(HeldQueue.GROUP),
                    ShareConfigs.DEAD_LETTER_TOPIC,
                    HeldQueue.LETTERS);
        }
        cluster.createTopic(
                TOPIC,
                1 + random.nextInt(2),
                new TreeMap<>(
                        Map.of(
                                TopicConfigs.MIN_INSYNC_REPLICAS,
                                "2",
                                TopicConfigs.RETENTION_GROUPS,
                                isDefault ? "" : String.join(",", named),
                                TopicConfigs.SEGMENT_MS,
                                random.nextInt(5) == 0 ? "60000" : "200",
                                TopicConfigs.FILE_DELETE_DELAY_MS,
                                "0",
                                TierConfigs.ENABLE,
                                Boolean.toString(store != null))));
        if (isDefault) {
            groupNames.forEach(name ->
                    cluster.set(ConfigResource.group(name), GroupConfigs.RETENTION_TOPICS, TOPIC));
        }
        TopicImage topic = Objects.requireNonNull(image().topic(TOPIC));
        for (PartitionImage each : topic.partitions()) {
            var id = new PartitionId(TOPIC, topic.id(), each.partition());
            partitions.put(
                    id, groupNames.stream().map(name -> new HeldGroup(cluster, name, id)).toList());
        }
    }

    /** Half of the queues outlive a deletion that only the controller has recorded. */
    private void startQueue(HeldQueue workers) {
        partitions.keySet().forEach(id -> await("the queue", () -> workers.create(id)));
        if (random.nextBoolean()) {
            var deletion =
                    new QueueChange(
                            partitions.keySet().iterator().next().topicId(),
                            HeldQueue.GROUP,
                            null,
                            0);
            cluster.propose(
                    new ChangeQueues(List.of(deletion)),
                    () -> TopicQueues.start(image(), TOPIC, HeldQueue.GROUP) == null);
            await(
                    "the queue's registration",
                    () -> TopicQueues.has(image(), TOPIC, HeldQueue.GROUP));
        }
    }

    private PartitionId letters() {
        return new PartitionId(
                HeldQueue.LETTERS,
                Objects.requireNonNull(image().topic(HeldQueue.LETTERS)).id(),
                0);
    }

    private void checkLetters(HeldQueue workers) {
        for (SimBroker broker : cluster.world.brokers()) {
            if (replica(broker.id(), letters()) instanceof PartitionView view
                    && view.startOffset() > workers.redriven()) {
                throw new Violation(
                        "the dead letters start at %d on broker %d, but offset %d waits",
                        view.startOffset(), broker.id(), workers.redriven());
            }
        }
    }

    /** Records that have not expired are held again, although a leader has seen them finished. */
    private void rewind() {
        partitions.forEach((id, groups) -> {
            await(
                    "the first records",
                    () -> {
                        write(id);
                        return leader(id).highWatermark() >= 3;
                    });
            for (HeldGroup group : groups) {
                if (random.nextBoolean()) {
                    await("a commit", () -> group.commit(3));
                    cluster.runFor(300);
                    await("a rewind", () -> group.commit(1));
                    group.onRewound();
                }
            }
        });
    }

    private void runFaults() {
        long endNs = cluster.scheduler.nowNs() + (5_000 + random.nextInt(7_000)) * MS;
        BooleanSupplier isRunning = () -> cluster.scheduler.nowNs() < endNs;
        cluster.injectFaultsUntil(endNs, 300 + random.nextInt(4_000));
        int rejectedPercent = random.nextInt(15);
        partitions.forEach((id, groups) -> {
            cluster.repeat(isRunning, 60, () -> write(id));
            cluster.repeat(isRunning, 4_000, () -> reassign(id));
            groups.forEach(group ->
                    cluster.repeat(
                            isRunning, 200 + random.nextInt(3_000), () -> consume(id, group)));
            if (queue instanceof HeldQueue workers) {
                cluster.repeat(
                        isRunning,
                        100 + random.nextInt(1_000),
                        () -> workers.work(id, rejectedPercent));
            }
        });
        if (queue != null) {
            cluster.repeat(isRunning, 300 + random.nextInt(2_000), queue::redrive);
        }
        cluster.healAfter(endNs);
        if (store != null) {
            store.heal();
        }
    }

    private void write(PartitionId id) {
        // It has expired already, but a gateway would reject an older one.
        long timeMs = new SimClock(cluster.scheduler).nowMs() - 30_000;
        var _ =
                cluster.anyGateway()
                        .post(
                                TOPIC,
                                new NewRecord(
                                        null, new byte[20], List.of(), id.partition(), timeMs));
    }

    private void consume(PartitionId id, HeldGroup group) {
        if (cluster.leader(TOPIC, id.partition()) instanceof PartitionView view
                && view.highWatermark() > group.firstHeld()) {
            group.commit(random.nextLong(group.firstHeld(), view.highWatermark()) + 1);
        }
    }

    private void reassign(PartitionId id) {
        List<Integer> brokers = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(brokers, random);
        var move =
                new Reassignment(
                        new PartitionName(TOPIC, id.partition()),
                        brokers.subList(0, 2 + random.nextInt(2)));
        cluster.world.controllers().propose(new ReassignPartitions(true, List.of(move)), _ -> {});
    }

    /** The queue finishes, and the groups stay where they are. */
    private void deleteFinished() {
        partitions.forEach((id, groups) -> {
            if (queue instanceof HeldQueue workers) {
                cluster.repeat(() -> true, 100, () -> workers.work(id, 0));
                cluster.repeat(() -> true, 100, workers::redrive);
                await(
                        "the queue to drain",
                        () -> workers.firstHeld(id.partition()) >= leader(id).log().endOffset());
            }
            groups.forEach(group -> await("a commit", () -> group.commit(group.firstHeld())));
            await(
                    "the deletion of finished records",
                    () -> allReplicas(id, view -> view.startOffset() == firstHeld(id)));
        });
        if (isDefault && queue != null) {

            await("the deletion of redriven letters", () -> !hasExpiredLetters());
        }
    }

    /** The letters of a broker whose clock was ahead keep their segment. */
    private boolean hasExpiredLetters() {

        try {
            return !(cluster.leader(HeldQueue.LETTERS, 0) instanceof PartitionView view)
                    || (view.startOffset() < view.log().endOffset()
                            && !(view.log().maxTimestamp() instanceof TimestampOffset newest
                                    && newest.timestamp()
                                            > new SimClock(cluster.scheduler).nowMs()));
        } catch (IOException e) {
            return true;
        }
    }

    /** The groups finish, the topic no longer names them, or their time is up. */
    private void deleteRest() {
        isHolding = random.nextBoolean();
        if (!isHolding && queue != null) {
            partitions.keySet().forEach(id -> leaveJob(id, queue));
        }
        if (!isHolding && random.nextBoolean()) {
            release();
        } else if (!isHolding) {
            cluster.set(
                    isDefault ? ConfigResource.ALL_BROKERS : ConfigResource.topic(TOPIC),
                    (isDefault ? "log." : "") + TopicConfigs.RETENTION_MAX_MS,
                    "2000");
        }
        partitions.forEach((id, groups) ->
                await(
                        "the deletion of all files",
                        () -> {
                            if (isHolding) {
                                groups.forEach(group -> group.commit(leader(id).highWatermark()));
                            }
                            return allReplicas(
                                    id,
                                    view ->
                                            view.log().sizeInBytes() == 0
                                                    && view.startOffset()
                                                            == view.log().endOffset());
                        }));
        await("the deletion of all objects", () -> !hasObjects());
    }

    /** The workers have stopped, so only the end of the hold can delete this record. */
    private void leaveJob(PartitionId id, HeldQueue workers) {
        workers.stop();
        long endOffset = leader(id).highWatermark();
        await(
                "an unfinished job",
                () -> {
                    write(id);
                    return leader(id).highWatermark() > endOffset;
                });
    }

    private void release() {
        if (!isDefault) {
            cluster.set(ConfigResource.topic(TOPIC), TopicConfigs.RETENTION_GROUPS, "");
            return;
        }
        groupNames.forEach(
                name -> cluster.set(ConfigResource.group(name), GroupConfigs.RETENTION_TOPICS, ""));
        if (queue instanceof HeldQueue workers) {
            partitions
                    .keySet()
                    .forEach(id -> await("the queue's deletion", () -> workers.delete(id)));
            await(
                    "the record of the deletion",
                    () -> TopicQueues.isDeleted(image(), TOPIC, HeldQueue.GROUP));
        }
    }

    private boolean hasObjects() {
        return store != null && store.hasRecords();
    }

    private long firstHeld(PartitionId id) {
        return Objects.requireNonNull(partitions.get(id)).stream()
                .mapToLong(HeldGroup::firstHeld)
                .reduce(
                        queue == null ? Long.MAX_VALUE : queue.firstHeld(id.partition()),
                        Math::min);
    }

    private void checkHeld(PartitionId id) {
        long held = firstHeld(id);
        TierImage tier = image().tier(id.topicId(), id.partition());
        wasUploaded = wasUploaded || hasObjects();
        if (tier.startOffset() > held) {
            throw new Violation(
                    "the tier of %s starts at %d, but offset %d is held",
                    id, tier.startOffset(), held);
        }
        for (SimBroker broker : cluster.world.brokers()) {
            if (replica(broker.id(), id) instanceof PartitionView view
                    && view.log().logStartOffset() > Math.max(held, tier.endOffset())) {
                throw new Violation(
                        "%s starts at %d on broker %d, but offset %d is held",
                        id, view.log().logStartOffset(), broker.id(), held);
            }
        }
    }

    private boolean allReplicas(PartitionId id, Predicate<PartitionView> condition) {
        return Objects.requireNonNull(image().partition(TOPIC, id.partition())).replicas().stream()
                .allMatch(broker ->
                        replica(broker, id) instanceof PartitionView view && condition.test(view));
    }

    private @Nullable PartitionView replica(int brokerId, PartitionId id) {
        return cluster.world.broker(brokerId).incarnation() instanceof SimBrokerIncarnation broker
                        && broker.partitions() instanceof Partitions hosted
                        && hosted.find(id.topicId(), id.partition()) instanceof Partition partition
                ? partition.view()
                : null;
    }

    private PartitionView leader(PartitionId id) {
        cluster.await(
                () -> "a leader of " + id, () -> cluster.leader(TOPIC, id.partition()) != null);
        return Objects.requireNonNull(cluster.leader(TOPIC, id.partition()));
    }

    private void await(String what, BooleanSupplier attempt) {
        cluster.await(
                () -> what,
                () -> {
                    cluster.runFor(50);
                    return attempt.getAsBoolean();
                });
    }

    private MetadataImage image() {
        return cluster.world.controllers().image();
    }
}
