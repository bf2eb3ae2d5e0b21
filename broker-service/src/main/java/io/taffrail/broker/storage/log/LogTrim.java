package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.broker.storage.log.Retention.SegmentAge;
import io.taffrail.broker.storage.segment.RetiredSegments;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Time-based cleanup of a log: deletes the segments that {@link Retention} selects, and expires
 * idle producers. It rolls an idle segment only for {@code max.compaction.lag.ms} and for uploads.
 *
 * <p>Confined to the loop that owns the log.
 */
final class LogTrim {

    private static final Logger LOG = LoggerFactory.getLogger(LogTrim.class);

    /** A short disk makes a tiered log upload its active segment from this size on. */
    private static final long SCARCE_ROLL_BYTES = 1 << 20;

    /** Time for the readers that have just taken a view to use it. */
    private static final long READERS_MS = 1_000;

    private final LogState state;
    private final RetiredSegments retired;

    /** Segments before this offset have expired, and wait until the log start offset is durable. */
    private long expiredUpToOffset;

    private long expiredMs;

    LogTrim(LogState state, RetiredSegments retired) {
        this.state = state;
        this.retired = retired;
    }

    /** Expires idle producers, and deletes retired files whose delay has elapsed. */
    void tidy(long producerExpirationMs, long nowMs) {
        state.producers.expire(nowMs, producerExpirationMs);
        // After a reset, the retired files show recovery that the earlier segments were not lost.
        if (!isStartStale() || isScarce()) {
            retired.deleteDue(nowMs);
        }
    }

    void deleteRetiredSoon(long nowMs) {
        if (!isStartStale()) {
            retired.deleteDue(READERS_MS, nowMs);
        }
    }

    /** Whether the epoch checkpoint still has a start offset before the first segment. */
    private boolean isStartStale() {
        return state.segments.getFirst().baseOffset() > state.syncedStartOffset();
    }

    /**
     * Moves the log start offset past the segments that retention no longer keeps.
     *
     * @return whether readers need a new view
     */
    boolean retain(long highWatermark, long nowMs) throws IOException {
        boolean hasRolled =
                ((isScarce() && freesSpaceWhenRolled())
                                || isReleased()
                                || awaitsUpload(highWatermark, nowMs))
                        && roll();
        int count =
                Retention.segmentsToDelete(
                        localAges(),
                        state.logStartOffset(),
                        highWatermark,
                        localLimits(nowMs),
                        nowMs);
        if (count == state.segments.size() && !roll()) {
            count--;
        }
        if (count > 0) {
            expiredUpToOffset = state.segments.get(count).baseOffset();
            expiredMs = nowMs;
            state.startAt(expiredUpToOffset);
        }
        return hasRolled || count > 0;
    }

    /** On a short disk, a tiered log keeps nothing that is uploaded. */
    private Retention.Limits localLimits(long nowMs) {
        return state.config().tier() != null && isScarce()
                ? new Retention.Limits(-1, 0)
                : Retention.Limits.local(state.config(), nowMs);
    }

    private boolean isScarce() {
        return state.disk.volume().space().isScarce();
    }

    /** The end of the closed segments that are due for upload, or 0. */
    long uploadEndOffset(long startOffset, long nowMs) throws IOException {
        TierSettings tier = state.config().tier();
        if (tier == null || tier.isPaused() || state.segments.size() == 1) {
            return 0;
        }
        List<SegmentAge> segments = localAges();
        var lag = new Retention.Limits(tier.lagMs(), isScarce() ? 0 : tier.lagBytes());
        int count = Retention.segmentsToDelete(segments, startOffset, Long.MAX_VALUE, lag, nowMs);
        return count == 0 ? 0 : segments.get(Math.min(count, segments.size() - 1) - 1).endOffset();
    }

    /**
     * Only closed segments are uploaded, so the active one must not outgrow the local limits. While
     * uploads are behind, a roll would gain nothing.
     */
    private boolean awaitsUpload(long uploadedOffset, long nowMs) throws IOException {
        TierSettings tier = state.config().tier();
        Segment active = state.active();
        return tier != null
                && !tier.isPaused()
                && active.sizeBytes() > 0
                && (state.segments.size() == 1 || active.baseOffset() <= uploadedOffset)
                && ((isScarce() && active.sizeBytes() >= SCARCE_ROLL_BYTES)
                        || Retention.Limits.local(state.config(), nowMs)
                                .expires(
                                        Math.min(active.usedSinceMs(nowMs), active.writtenMs()),
                                        active.sizeBytes(),
                                        nowMs));
    }

    private boolean freesSpaceWhenRolled() {
        long activeBytes = state.active().sizeBytes();

        // Offset commits continue on a full disk, and compaction never reads the active segment.
        boolean isGrowingState =
                state.config().isCompacted()
                        && activeBytes >= state.disk.volume().space().stateSegmentBytes()
                        && PartitionName.isOfStateTopic(state.directory);
        return isEmptied() || isGrowingState;
    }

    /** The start offset has reached the end, and no append may come to roll the segment. */
    private boolean isEmptied() {
        return state.logStartOffset() == state.endOffset() && state.active().sizeBytes() > 0;
    }

    /**
     * The file of finished records must not wait for {@code retention.max.ms}. A tiered log's files
     * expire by their modification time, which is in the future after the clock was set back.
     */
    private boolean isReleased() {
        return (state.config().hold() != null || state.config().tier() != null) && isEmptied();
    }

    /**
     * Rolls the active segment when a record in it is overdue for compaction.
     *
     * @return whether readers need a new view
     */
    boolean rollIfOverdue(long nowMs) throws IOException {
        Segment active = state.active();
        if (!state.config().hasCompactionDeadline() || active.sizeBytes() == 0) {
            return false;
        }
        return nowMs - state.activeSinceMs(nowMs) > state.config().compaction().lagMaxMs()
                && roll();
    }

    /** By the records' timestamps. */
    List<SegmentAge> ages() throws IOException {
        return ages(Segment::newestMs);
    }

    /**
     * The clock decides what a tiered log keeps on disk. The closed segments of a restore or a
     * mirror can be older, or its history would have to fit on the disk.
     */
    private List<SegmentAge> localAges() throws IOException {
        if (state.config().tier() == null) {
            return ages();
        }
        return ages(segment ->
                state.config().isCopy() && segment != state.active()
                        ? Math.min(segment.writtenMs(), segment.newestMs())
                        : segment.writtenMs());
    }

    private interface Age {
        long newestMs(Segment segment) throws IOException;
    }

    private List<SegmentAge> ages(Age age) throws IOException {
        var ages = new ArrayList<SegmentAge>(state.segments.size());
        for (int i = 0; i < state.segments.size(); i++) {
            Segment segment = state.segments.get(i);
            boolean isActive = segment == state.active();
            long end = isActive ? state.endOffset() : state.segments.get(i + 1).baseOffset();
            long newestMs = segment.sizeBytes() == 0 ? 0 : age.newestMs(segment);
            ages.add(new SegmentAge(end, segment.sizeBytes(), newestMs));
        }
        return ages;
    }

    private boolean roll() throws IOException {
        try {
            state.roll();
            return true;
        } catch (DiskFullException e) {
            // Retention may be what frees space, so continue with the existing segments.
            return false;
        }
    }

    /**
     * Removes the expired segments. Before the new start is durable, a crash would make them look
     * lost.
     *
     * @param startOffset no record from this offset on is removed
     */
    void dropExpired(long startOffset) throws IOException {
        if (expiredUpToOffset == 0 || state.hasUnfinishedChange()) {
            return;
        }
        long bound = Math.min(Math.min(startOffset, state.logStartOffset()), expiredUpToOffset);
        expiredUpToOffset =
                bound == Math.min(expiredUpToOffset, state.logStartOffset())
                        ? 0
                        : expiredUpToOffset;
        int count = 0;
        while (count + 1 < state.segments.size()
                && state.segments.get(count + 1).baseOffset() <= bound) {
            count++;
        }
        if (count > 0 && state.config().tier() != null) {
            state.startSnapshot.makeDurable(state, count);
        }
        for (int i = 0; i < count; i++) {
            Segment oldest = state.segments.removeFirst();
            state.unsyncedSealed.remove(oldest);
            retired.add(oldest, state.config().fileDeleteDelayMs(), expiredMs);
        }
        if (count > 0) {
            forgetStaleStart();
            state.markDirectoryDirty();
            retired.deleteDue(expiredMs);
            long firstOffset = state.segments.getFirst().baseOffset();
            int generation = state.generation.get();
            state.disk
                    .volume()
                    .deletions()
                    .execute(() -> deleteSnapshotsBefore(firstOffset, generation));
        }
    }

    /**
     * A full disk still has the old start in the epoch checkpoint. Without that file, recovery
     * rebuilds the epochs instead of reporting the segments as lost. The next sync writes it again.
     */
    private void forgetStaleStart() throws IOException {
        if (isStartStale()) {
            // Until the segments are durably renamed, the file hides their deleted records.
            state.disk.syncDirectory(state.directory);
            state.disk.delete(state.directory.resolve(LogFiles.LEADER_EPOCHS));
            state.disk.syncDirectory(state.directory);
        }
    }

    /**
     * In the background. Recovery ignores these files, and the next retention removes any that
     * stay.
     */
    private void deleteSnapshotsBefore(long firstOffset, int generation) {
        try {
            for (String name : state.disk.list(state.directory)) {
                long offset = LogFiles.offsetOf(name, LogFiles.SNAPSHOT);
                // A log that was reset may use the name again.
                if (offset >= 0 && offset < firstOffset && state.generation.get() == generation) {
                    state.disk.delete(state.directory.resolve(name));
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot delete old producer snapshots in {}", state.directory, e);
        }
    }
}
