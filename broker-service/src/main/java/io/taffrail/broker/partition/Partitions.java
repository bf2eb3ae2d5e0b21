package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions with a replica on this broker. One thread applies metadata images; any thread can
 * look partitions up.
 */
public final class Partitions {

    private static final Logger LOG = LoggerFactory.getLogger(Partitions.class);

    private final PartitionPorts ports;
    private final int localId;
    private final List<Loop> loops;
    private final Function<MetadataImage, EffectiveConfigs> configs;

    private final Map<ByName, Partition> byName = new ConcurrentHashMap<>();
    private final Map<ById, Partition> byId = new ConcurrentHashMap<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private final ErasuresByTopic erasures = new ErasuresByTopic();
    private boolean hasCaughtUp;

    private record ByName(String topic, int partition) {}

    private record ById(UUID topicId, int partition) {}

    /**
     * @param loops the loops over which the partitions are distributed; a partition never changes
     *     its loop
     * @param configs the settings in effect on this node
     */
    public Partitions(
            PartitionPorts ports,
            List<Loop> loops,
            Function<MetadataImage, EffectiveConfigs> configs) {
        this.ports = ports;
        this.localId = ports.localId();
        this.loops = List.copyOf(loops);
        this.configs = configs;
    }

    public @Nullable Partition find(String topic, int partition) {
        return byName.get(new ByName(topic, partition));
    }

    public @Nullable Partition find(UUID topicId, int partition) {
        return byId.get(new ById(topicId, partition));
    }

    /** The topic's partitions that have a replica here. */
    public List<Partition> of(String topic) {
        return image.topic(topic) instanceof TopicImage found ? of(found.id()) : List.of();
    }

    /** The same by the topic's ID. */
    public List<Partition> of(UUID topicId) {
        return image.topic(topicId) instanceof TopicImage topic
                ? topic.partitions().stream()
                        .flatMap(each -> Stream.ofNullable(find(topicId, each.partition())))
                        .toList()
                : List.of();
    }

    /** The last image that the partitions have been given. */
    public MetadataImage image() {
        return image;
    }

    /** The name of any topic in the cluster; null if the ID is unknown. */
    public @Nullable String topicName(UUID topicId) {
        TopicImage topic = image.topic(topicId);
        return topic == null ? null : topic.name();
    }

    /** The partition's high watermark, or -1 until its log is opened. */
    public long highWatermark(PartitionName name) {
        Partition partition = find(name.topic(), name.partition());
        PartitionView view = partition == null ? null : partition.view();
        return view == null ? -1 : view.highWatermark();
    }

    /** Whether the metadata names this broker as the leader, whether or not the log is open. */
    public boolean leads(PartitionId id) {
        PartitionImage now = imageOf(id);
        return now != null && now.leader() == ports.localId();
    }

    /**
     * Whether another replica may have been elected while this broker was paused or isolated.
     * Thread-safe.
     */
    public boolean mayHaveMissedElection(Partition partition) {
        PartitionImage now = imageOf(partition.id());
        return now == null
                || (now.replicas().size() > 1
                        && (!ports.pauseDetector().isTrusted(partition.loop())
                                || ports.contacts().mayBeDeposedSoon(localId, now.isr())));
    }

    /** The inbound and outbound traffic counters. */
    public Traffic traffic() {
        return ports.traffic();
    }

    public Collection<Partition> all() {
        return byId.values();
    }

    /** The partition's current metadata, or null if it no longer exists. */
    public @Nullable PartitionImage imageOf(PartitionId id) {
        return image.partition(id.topicId(), id.partition());
    }

    /** The leader epoch of the partition's last unclean election, or -1. */
    public int uncleanEpoch(PartitionId id) {
        return image.recovery().uncleanEpoch(id.topicId(), id.partition());
    }

    /**
     * The error for a partition that is not found here. Before the first image, any topic may
     * exist.
     */
    public ErrorCode notFoundError(String topic, int partition) {
        return image != MetadataImage.EMPTY && image.partition(topic, partition) == null
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** The error for a partition that is not found here. */
    public ErrorCode notFoundError(UUID topicId, int partition) {
        if (image == MetadataImage.EMPTY) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (image.topic(topicId) == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return image.partition(topicId, partition) == null
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /**
     * Signals that the metadata has caught up: partitions that appear later are new, and no earlier
     * run of this node knew them. Call on the thread that calls {@link #follow}.
     */
    public void caughtUp() {
        hasCaughtUp = true;
    }

    /**
     * Applies a metadata image to the partitions. Call from one thread, with images in order.
     *
     * <p>An image from before this run's registration is ignored. It may name this broker as the
     * leader of a log that has since lost records. Continuing in that epoch would assign their
     * offsets to new records, and the two could not be distinguished.
     */
    public void follow(MetadataImage next) {
        if (!includesCurrentRegistration(next)) {
            return;
        }
        MetadataImage before = image;
        EffectiveConfigs effective = configs.apply(next);
        EffectiveConfigs cluster = EffectiveConfigs.ofCluster(next);
        boolean isAllNew =
                next.rulesLevel() != before.rulesLevel()
                        || Stream.of(
                                        ConfigResource.broker(localId),
                                        ConfigResource.ALL_BROKERS,
                                        ConfigResource.CONTROLLERS,
                                        ClusterSettings.RESOLVED,
                                        ClusterSettings.DEFAULTS,
                                        ClusterSettings.MINIMUMS)
                                .anyMatch(each -> !next.configs(each).equals(before.configs(each)));

        Set<String> differing = next.topicsDifferingFrom(before);
        differing.addAll(erasures.follow(next));
        Collection<TopicImage> changed =
                isAllNew ? next.topics() : existing(withCompanions(differing), next);
        ports.store()
                .follow(
                        next,
                        changed.stream()
                                .filter(topic -> isUnsyncedHere(topic, effective))
                                .map(TopicImage::id)
                                .collect(Collectors.toSet()));
        // Remove old logs first, so that a new topic with the same name can use the directory.
        if (before == MetadataImage.EMPTY) {
            ports.store().storedPartitions().forEach(id -> sweep(next, id));
        }
        for (TopicImage topic : existing(differing, before)) {
            if (next.topic(topic.id()) == null) {
                topic.partitions().forEach(partition -> removeIfGone(next, topic, partition));
                ports.schemas().forget(topic.name());
            }
        }
        // Most topics have the same overrides, and resolving them takes longer than all the rest.
        var logConfigs = new HashMap<Map<String, String>, LogConfig>();
        for (TopicImage topic : changed) {
            LogConfig config =
                    StateTopics.contains(topic.name())
                                    || Companion.of(topic) != null
                                    || RetentionHold.dependsOnReaders(next, topic.name())
                            ? LogConfigs.of(effective, topic.name())
                            : logConfigs.computeIfAbsent(
                                    next.configs(ConfigResource.topic(topic.name())),
                                    _ -> LogConfigs.of(effective, topic.name()));
            follow(
                    next,
                    topic,
                    withErasures(withRecordCheck(config, next, topic, effective), topic),
                    LogConfigs.minInSync(effective, cluster, topic.name()));
        }
        next.forEachTierDifference(
                before,
                key -> {
                    Partition known = find(key.topicId(), key.partition());
                    if (known != null) {
                        TierImage tier = next.tier(key.topicId(), key.partition());
                        known.loop().execute(() -> known.onTierChanged(tier));
                    }
                });
        image = next;
        if (hasNewlyActiveNode(before, next)) {
            // That node may have caught up already and become eligible for the ISR only now.
            checkIsrs();
        }
        for (String name : differing) {
            if (next.topic(name) == null) {
                ports.traffic().forget(name);
            } else {
                ports.traffic().onMetadataChanged(name);
            }
        }
    }

    /** A companion's limits follow those of its owner. */
    private static Set<String> withCompanions(Set<String> topics) {
        Set<String> all = new TreeSet<>(topics);
        topics.forEach(topic -> Companion.ALL.forEach(kind -> all.add(kind.nameFor(topic))));
        return all;
    }

    private static List<TopicImage> existing(Set<String> names, MetadataImage image) {
        return names.stream().map(image::topic).filter(Objects::nonNull).toList();
    }

    /** Why the sender must not write to the partition, or null. */
    public @Nullable Rejection writeRejection(Partition partition, BooleanSupplier isNode) {
        Rejection reserved = StateTopics.writeRejection(image, partition.id().topic());
        if (reserved == null) {
            return PassiveMode.rejection(image, partition.id().topic());
        }
        return isNode.getAsBoolean() ? null : reserved;
    }

    private boolean isUnsyncedHere(TopicImage topic, EffectiveConfigs effective) {
        return effective.topicLong(topic.name(), TopicConfigs.FLUSH_MESSAGES) > 1
                && topic.partitions().stream().anyMatch(each -> each.hasReplica(localId));
    }

    /** Keeps, deletes or sets aside a log left by an earlier run. */
    private void sweep(MetadataImage next, PartitionId id) {
        LogStore store = ports.store();
        Loop loop = loopOf(id.topic(), id.partition());
        LogDisposition disposition =
                LogDisposition.of(next, id, localId, store.isMetadataVerified());
        if (disposition instanceof LogDisposition.Delete(String why)) {
            LOG.info("deleting the log of {}: {}", id, why);
        }
        if (!(disposition instanceof LogDisposition.Keep)) {
            loop.execute(() -> disposition.apply(store, id, null, loop));
        }
    }

    private static boolean hasNewlyActiveNode(MetadataImage before, MetadataImage next) {
        for (NodeImage node : next.nodes()) {
            NodeImage known = before.node(node.id());
            boolean isSame = known == node || known != null && known.isActive();
            if (!isSame && node.isActive()) {
                return true;
            }
        }
        return false;
    }

    private boolean includesCurrentRegistration(MetadataImage next) {
        long registration = ports.nodeEpoch().getAsLong();
        return registration >= 0 && next.appliedIndex() >= registration;
    }

    private void follow(MetadataImage next, TopicImage topic, LogConfig config, int minInSync) {
        for (PartitionImage partition : topic.partitions()) {
            removeIfGone(next, topic, partition);
            if (!partition.hasReplica(localId)) {
                continue;
            }
            Partition known = find(topic.id(), partition.partition());
            TierImage tier = next.tier(topic.id(), partition.partition());
            if (known == null) {
                create(topic, partition, tier, config, minInSync);
            } else {
                known.loop()
                        .execute(() -> {
                            known.setTier(tier, config);
                            known.become(partition, config, minInSync);
                        });
            }
        }
    }

    private LogConfig withErasures(LogConfig config, TopicImage topic) {
        TopicErasures own = erasures.of(topic.id());
        return own.lastSequence() == 0 ? config : config.toBuilder().erasures(own).build();
    }

    private LogConfig withRecordCheck(
            LogConfig config, MetadataImage next, TopicImage topic, EffectiveConfigs effective) {
        if (topic.partitions().stream().noneMatch(each -> each.hasReplica(localId))) {
            ports.schemas().forget(topic.name());
            return config;
        }
        boolean isSchedule = ScheduleTopics.is(topic);
        String target = isSchedule ? ScheduleTopics.targetOf(topic.name()) : topic.name();
        RecordCheck schemas = ports.schemas().checkOf(topic.name(), target, effective);
        RecordCheck check =
                isSchedule ? ScheduleCheck.of(next, effective, target, schemas) : schemas;
        return check == null ? config : config.toBuilder().recordCheck(check).build();
    }

    private void create(
            TopicImage topic,
            PartitionImage image,
            TierImage tier,
            LogConfig config,
            int minInSyncReplicas) {
        var id = new PartitionId(topic.name(), topic.id(), image.partition());
        // Chosen by name, so that an earlier topic with this name shares the loop and is removed
        // first.
        Loop loop = loopOf(topic.name(), image.partition());
        var created = new Partition(id, ports, loop, image, hasCaughtUp, config, minInSyncReplicas);
        created.setTier(tier, config);
        byId.put(new ById(topic.id(), image.partition()), created);
        byName.put(new ByName(topic.name(), image.partition()), created);
        loop.execute(created::begin);
        if (hasCaughtUp && image.leader() == localId && image.replicas().size() > 1) {
            // Create the log even if no follower fetches: the next start would treat a missing log
            // as lost.
            var unused = created.open();
        }
    }

    /** The loop of every partition with this name, across incarnations of the topic. */
    public Loop loopOf(String topic, int partition) {
        int spread = 31 * topic.hashCode() + partition;
        return loops.get(Math.floorMod(spread, loops.size()));
    }

    private void removeIfGone(MetadataImage next, TopicImage topic, PartitionImage partition) {
        Partition gone = find(topic.id(), partition.partition());
        if (gone == null) {
            return;
        }
        LogDisposition disposition = LogDisposition.of(next, gone.id(), localId, true);
        if (disposition instanceof LogDisposition.Keep) {
            return;
        }
        byId.remove(new ById(topic.id(), partition.partition()));
        // A topic with the same name may exist already, so remove only this instance.
        byName.remove(new ByName(topic.name(), partition.partition()), gone);
        gone.loop().execute(() -> gone.remove(disposition));
    }

    /** Completes when the partitions have run all tasks submitted so far. Thread-safe. */
    public CompletableFuture<Void> settled() {
        return CompletableFuture.allOf(
                loops.stream()
                        .map(loop -> CompletableFuture.runAsync(() -> {}, loop::execute))
                        .toArray(CompletableFuture[]::new));
    }

    /** Takes the partitions of a failed directory offline. Thread-safe. */
    public void goOffline(Collection<PartitionId> ids, String why) {
        var reason = new Rejection(ErrorCode.KAFKA_STORAGE_ERROR, why);
        for (PartitionId id : ids) {
            Partition partition = find(id.topicId(), id.partition());
            if (partition != null) {
                partition.loop().execute(() -> partition.goOffline(reason));
            }
        }
    }

    /**
     * Applies retention to every partition. Each loop runs its other tasks between two partitions,
     * because the first run opens logs. Thread-safe.
     */
    public void maintain(long producerExpirationMs) {
        PartitionRounds.oneAtATime(all(), partition -> partition.maintain(producerExpirationMs));
    }

    /**
     * Runs, for every open partition, the cleanup that cannot wait for {@link #maintain}.
     * Thread-safe.
     */
    public void tidy(long producerExpirationMs) {
        PartitionRounds.oneAtATime(all(), partition -> partition.tidy(producerExpirationMs));
    }

    /** Makes every leader check for lagging followers. Thread-safe. */
    public void checkIsrs() {
        onLeaders(partition -> partition.leadership().checkIsr());
    }

    /** Makes every leader check whether it has probably been replaced. Thread-safe. */
    public void checkDoubts() {
        onLeaders(partition -> partition.leadership().checkIsolation());
    }

    private void onLeaders(Consumer<Partition> check) {
        for (Partition partition : all()) {
            PartitionView view = partition.view();
            if (view != null && view.isLeader()) {
                partition.loop().execute(() -> check.accept(partition));
            }
        }
    }

    /** Records a fetch from that follower. Thread-safe. */
    public void fetchedBy(int replicaId) {
        ports.contacts().fetchedBy(replicaId);
    }

    /** Closes every log cleanly. Completes when all are closed. */
    public CompletableFuture<Void> close() {
        return PartitionRounds.atOnce(all(), Partition::close);
    }
}
