package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.tier.RemotePartition;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one partition must contain. It learns each record when a leader first shows it below the
 * high watermark, and forgets only those that an unclean election may give up.
 */
final class TierModel {
    final PartitionId id;
    final String folder;

    private final Stage stage;
    private final SimStore store;
    private final long retentionMs;
    private final long retentionBytes;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<Long, Long> offsetsByValue = new HashMap<>();
    private final Map<Integer, PartitionView> seen = new HashMap<>();
    private PartitionImage assigned;
    private TierImage tier = TierImage.NONE;
    private Set<String> neededKeys = Set.of();
    private boolean isTiered;
    private boolean isDeleted;
    private int uncleanEpoch = -1;
    private long endOffset;
    private long mayStartAt;
    private long mustStartAt;
    private long gapEndOffset;

    /** The replicas that were running before the first upload. */
    private final Set<Partition> witnesses = new HashSet<>();

    TierModel(Stage stage, SimStore store, TopicImage topic, PartitionImage assigned) {
        this.stage = stage;
        this.store = store;
        this.assigned = assigned;
        this.id = new PartitionId(topic.name(), topic.id(), assigned.partition());
        this.folder =
                stage.image().clusterId()
                        + "/"
                        + RemotePartition.folderOf(topic.id())
                        + assigned.partition()
                        + "/";
        Map<String, String> settings = stage.image().configs(ConfigResource.topic(topic.name()));
        this.retentionMs = Long.parseLong(settings.getOrDefault(TopicConfigs.RETENTION_MS, "-1"));
        this.retentionBytes =
                Long.parseLong(settings.getOrDefault(TopicConfigs.RETENTION_BYTES, "-1"));
    }

    PartitionImage assigned() {
        return assigned;
    }

    TierImage tier() {
        return tier;
    }

    boolean isDeleted() {
        return isDeleted;
    }

    /** The epoch of the last unclean election, or -1. Earlier leaders promise nothing any more. */
    int uncleanEpoch() {
        return uncleanEpoch;
    }

    long endOffset() {
        return endOffset;
    }

    /** The records before this offset may have been deleted, and no others. */
    long mayStartAt() {
        return mayStartAt;
    }

    /** The current leader must not return a record before this offset. */
    long mustStartAt() {
        return mustStartAt;
    }

    /**
     * Known limit: a leader that has restarted since the first upload takes its earlier deletions
     * for a loss. That is reported until the operator purges up to this offset; or else 0.
     */
    long gapEndOffset() {
        return gapEndOffset;
    }

    @Nullable Entry entry(long offset) {
        return entries.get(offset);
    }

    /** The entries before the offset that cannot have been deleted. */
    Collection<Entry> liveBefore(long offset) {
        return entries.subMap(Math.min(mayStartAt, offset), offset).values();
    }

    /** Whether everything is uploaded, and {@code retention.*} has deleted all that it can. */
    boolean isRetained(int blockBytes) {
        return tier.endOffset() == endOffset
                && (tier.isEmpty()
                        || (retentionMs < 0
                                && tier.oldestMs() != TierImage.UNKNOWN
                                && (retentionBytes < 0
                                        || tier.sizeBytes()
                                                < retentionBytes
                                                        + Math.max(
                                                                blockBytes,
                                                                TierWriter.BATCH_BYTES_MAX))));
    }

    Set<String> neededKeys() {
        return neededKeys;
    }

    void onPurgeRequested(long offset) {
        mayStartAt = Math.max(mayStartAt, offset);
    }

    void onPurged(long offset) {
        mustStartAt = Math.max(mustStartAt, offset);
    }

    void follow(MetadataImage image) {
        PartitionImage now = image.partition(id.topicId(), id.partition());
        if (now == null) {
            isDeleted = true;
            neededKeys = Set.of();
            return;
        }
        boolean wasTiered = isTiered;
        isTiered = TierConfigs.isTiered(image, id.topic());
        if (wasTiered && !isTiered && !tier.isEmpty()) {
            stage.mark(TierPath.DISABLED);
            mayStartAt = Math.max(mayStartAt, tier.endOffset());
        }
        TierImage next = image.tier(id.topicId(), id.partition());
        if (!next.equals(tier)) {
            onTierChanged(next);
        }
        if (now.leaderEpoch() != assigned.leaderEpoch()) {
            mustStartAt = Math.max(mustStartAt, tier.startOffset());
        }
        assigned = now;
        int epoch = image.recovery().uncleanEpoch(id.topicId(), id.partition());
        if (epoch != uncleanEpoch) {
            stage.mark(TierPath.UNCLEAN_ELECTION);
            uncleanEpoch = epoch;
            endOffset = tier.endOffset();
            mustStartAt = tier.startOffset();
            entries.tailMap(endOffset)
                    .values()
                    .forEach(lost -> offsetsByValue.remove(lost.value()));
            entries.tailMap(endOffset).clear();
        }
    }

    private void onTierChanged(TierImage next) {
        checkStart("the metadata", next.startOffset());
        if (next.startOffset() < tier.startOffset() || next.endOffset() > endOffset) {
            throw new Violation(
                    "%s ends at offset %d, and its tier changes from %s to %s",
                    id, endOffset, tier, next);
        }
        if (!next.isEmpty() && next.endOffset() > tier.endOffset()) {
            if (next.index().leaderEpoch() < assigned.leaderEpoch()) {
                throw new Violation("%s accepts the upload of a former leader: %s", this, next);
            }
            stage.mark(TierPath.UPLOADED);
        }
        if (next.startOffset() > tier.startOffset()
                && next.version() > tier.version()
                && (retentionMs >= 0 || retentionBytes >= 0)) {
            stage.mark(TierPath.RETENTION_APPLIED);
        }
        if (next.isEmpty() && !tier.isEmpty()) {
            witnesses.clear();
        }
        tier = next;
        neededKeys = new StoredTier(store.objects(), folder, tier, gapEndOffset).keys();
        if (neededKeys.stream().anyMatch(key -> key.contains("/page-"))) {
            stage.mark(TierPath.PAGE_WRITTEN);
        }
    }

    void checkStart(String who, long startOffset) {
        expireByTime();
        if (startOffset > mayStartAt) {
            throw new Violation(
                    "%s of %s starts at offset %d, but offset %d must not be deleted (%s)",
                    who, id, startOffset, mayStartAt, tier);
        }
    }

    private void expireByTime() {
        for (var first = entries.ceilingEntry(mayStartAt);
                retentionMs >= 0
                        && first != null
                        && stage.clock.nowMs() - first.getValue().timestamp() > retentionMs;
                first = entries.ceilingEntry(mayStartAt)) {
            mayStartAt = first.getKey() + 1;
        }
    }

    /** A leader also counts the records that are not replicated yet. */
    private void expireBySize(PartitionView view) throws IOException {
        long bytes = view.log().bytesFrom(view.highWatermark());
        long offset = view.highWatermark();
        for (var older = entries.headMap(offset, false).descendingMap().values().iterator();
                bytes < retentionBytes && older.hasNext(); ) {
            Entry each = older.next();
            bytes += each.batchBytes();
            offset = each.offset();
        }
        mayStartAt = bytes < retentionBytes ? mayStartAt : Math.max(mayStartAt, offset);
    }

    /** Checks the replicas that have changed. Called after each event. */
    void observe() {
        for (SimBroker broker : stage.world.brokers()) {
            PartitionView view = stage.view(broker.id(), this);
            PartitionView before = view == null ? null : seen.put(broker.id(), view);
            if (view == null || view == before) {
                continue;
            }
            if (view.tier().isEmpty()) {
                witnesses.add(Objects.requireNonNull(stage.replica(broker.id(), this)));
            }
            if (view.isLeader() && view.leaderEpoch() >= uncleanEpoch) {
                try {
                    observeLeader(broker.id(), before, view);
                } catch (IOException e) {
                    throw new Violation("cannot read %s on broker %d: %s", id, broker.id(), e);
                }
            }
            if (view.log().logStartOffset() > tier.endOffset()) {
                checkStart("the local log of broker " + broker.id(), view.log().logStartOffset());
            }
        }
    }

    private void observeLeader(int brokerId, @Nullable PartitionView before, PartitionView view)
            throws IOException {
        long from = view.log().logStartOffset();
        if (before != null && before.isLeader() && before.leaderEpoch() == view.leaderEpoch()) {
            from = Math.max(from, before.highWatermark());
        } else if (view.leaderEpoch() == assigned.leaderEpoch()) {
            checkNewLeader(brokerId, before, view);
        }
        for (Entry each : Entry.of(view.log(), from, view.highWatermark())) {
            learn(brokerId, each);
        }
        endOffset = Math.max(endOffset, view.highWatermark());
        if (retentionBytes >= 0) {
            expireBySize(view);
        }
        checkStart("leader " + brokerId, view.startOffset());
        if (!view.tier().isEmpty()
                && view.log().logStartOffset() > view.tier().endOffset()
                && view.log().logStartOffset() <= mayStartAt
                && !witnesses.contains(stage.replica(brokerId, this))) {
            gapEndOffset = Math.max(gapEndOffset, view.log().logStartOffset());
        }
    }

    private void checkNewLeader(int brokerId, @Nullable PartitionView before, PartitionView view) {
        LogView log = view.log();
        if (log.endOffset() < endOffset) {
            throw new Violation(
                    "broker %d leads %s without offsets %d to %d",
                    brokerId, id, log.endOffset(), endOffset - 1);
        }
        if (uncleanEpoch == view.leaderEpoch()
                && before != null
                && before.log().endOffset() != log.endOffset()
                && log.sizeInBytes() == 0) {
            stage.mark(TierPath.LEADER_RESTARTED_LOG);
        }
    }

    private void learn(int brokerId, Entry entry) {
        Entry known = entries.putIfAbsent(entry.offset(), entry);
        if (known != null && !known.equals(entry)) {
            throw new Violation(
                    "broker %d leads %s with %s instead of %s", brokerId, id, entry, known);
        }
        Long first =
                known != null || entry.value() < 0
                        ? null
                        : offsetsByValue.put(entry.value(), entry.offset());
        // A replica that starts after deleted records does not know their producers.
        if (first != null && first >= mayStartAt && !stage.hadFullDisk) {
            throw new Violation("%s of %s duplicates offset %d", entry, id, first);
        }
    }

    @Override
    public String toString() {
        var text =
                new StringBuilder(
                        "%s (offsets %d to %d, leader %d in epoch %d, ISR %s, %s"
                                .formatted(
                                        id,
                                        mayStartAt,
                                        endOffset,
                                        assigned.leader(),
                                        assigned.leaderEpoch(),
                                        assigned.isr(),
                                        tier));
        for (int brokerId : assigned.replicas()) {
            Partition replica = stage.replica(brokerId, this);
            PartitionView view = stage.view(brokerId, this);
            if (replica != null && view != null) {
                text.append(
                        ", broker %d has %d to %d, stable to %d, %s"
                                .formatted(
                                        brokerId,
                                        view.log().logStartOffset(),
                                        view.log().endOffset(),
                                        view.lastStableOffset(),
                                        replica.tierStatus()));
            }
        }
        return text + ")";
    }
}
