package io.taffrail.broker.storage;

import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.protocol.records.StoredCompression;
import org.jspecify.annotations.Nullable;

/**
 * The topic settings that apply to logs, with Kafka's names and defaults except for {@code
 * flush.messages}.
 *
 * @param segmentBytes {@code segment.bytes}: a segment rolls before it would exceed this size
 * @param segmentMs {@code segment.ms}: a segment rolls when its first record is this old
 * @param segmentJitterMs {@code segment.jitter.ms}: the maximum subtracted from {@code segment.ms},
 *     so that a node's logs do not all roll at once
 * @param indexBytes {@code segment.index.bytes}: a segment also rolls when an index reaches this
 *     size
 * @param indexIntervalBytes {@code index.interval.bytes}: log bytes between two index entries
 * @param maxMessageBytes {@code max.message.bytes}: the maximum size of a batch as received
 * @param maxDecompressedBytes {@code max.decompressed.message.bytes}: the maximum size of a record
 *     in a compressed batch
 * @param compression {@code compression.type}: how batches are stored; null keeps the producer's
 *     compression
 * @param isLogAppendTime {@code message.timestamp.type} is {@code LogAppendTime}
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param retentionMs {@code retention.ms}, or -1 for no limit
 * @param retentionBytes {@code retention.bytes}, or -1 for no limit
 * @param fileDeleteDelayMs {@code file.delete.delay.ms}: how long a deleted segment stays readable
 * @param flushMessages {@code flush.messages}: 1 (the default) syncs before an append counts as
 *     durable; higher values leave syncing to the operating system, as Kafka does by default
 * @param flushMs {@code flush.ms}: the maximum time that an append stays unsynced in that case
 * @param isDeleted {@code cleanup.policy} contains {@code delete}
 * @param isCompacted {@code cleanup.policy} contains {@code compact}
 * @param isRestoring {@code restore.in.progress}
 * @param isMirrored {@code mirror.in.progress}
 * @param retentionPausedUntilMs {@code restore.retention.paused.until.ms}
 * @param recordCheck additional validation of produced records, or null
 * @param tier null unless {@code remote.storage.enable} is set
 * @param hold null unless retention waits for groups. The log's own time limit is then {@code
 *     retention.max.ms}, and the leader moves its start over finished records
 * @param hasDeadLetters whether queues write their dead letters to it
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        long segmentJitterMs,
        int indexBytes,
        int indexIntervalBytes,
        int maxMessageBytes,
        int maxDecompressedBytes,
        @Nullable StoredCompression compression,
        boolean isLogAppendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        long retentionMs,
        long retentionBytes,
        long fileDeleteDelayMs,
        long flushMessages,
        long flushMs,
        boolean isDeleted,
        boolean isCompacted,
        CompactionRules compaction,
        boolean isRestoring,
        boolean isMirrored,
        long retentionPausedUntilMs,
        @Nullable RecordCheck recordCheck,
        @Nullable TierSettings tier,
        @Nullable RetentionHold hold,
        boolean hasDeadLetters,
        TopicErasures erasures) {

    private static final long PURGE_MS = 24L * 60 * 60 * 1000;

    public static final LogConfig DEFAULT =
            new LogConfig(
                    1 << 30,
                    7L * 24 * 60 * 60 * 1000,
                    0,
                    10 << 20,
                    4096,
                    1024 * 1024 + 12,
                    TopicConfigs.DECOMPRESSED_BYTES_MAX,
                    null,
                    false,
                    Long.MAX_VALUE,
                    60L * 60 * 1000,
                    7L * 24 * 60 * 60 * 1000,
                    -1,
                    60_000,
                    1,
                    Long.MAX_VALUE,
                    true,
                    false,
                    CompactionRules.DEFAULT,
                    false,
                    false,
                    0,
                    null,
                    null,
                    null,
                    false,
                    TopicErasures.NONE);

    /** Whether an append counts as durable only when it is synced. */
    public boolean isSyncedBeforeAck() {
        return flushMessages == 1;
    }

    /** Whether only a restore or a mirror writes to the log, at the original offsets. */
    public boolean isCopy() {
        return isRestoring || isMirrored;
    }

    /**
     * The size at which a segment closes. A tiered log removes only whole segments, so one that is
     * larger than the local limit would stay on disk after a burst or an outage of the store.
     */
    public long rollBytes() {
        // The minimum limits the number of files during a long outage.
        return tier == null || tier.isPaused() || retentionBytes < 0
                ? segmentBytes
                : Math.min(segmentBytes, Math.max(retentionBytes, 16 << 20));
    }

    /** Whether {@code retention.ms} and {@code retention.bytes} apply at that time. */
    public boolean appliesRetention(long nowMs) {
        return isDeleted && !isCopy() && nowMs >= retentionPausedUntilMs;
    }

    /**
     * Whether a segment of that age is rewritten without its records before the log start offset.
     * Uploaded objects have them anyway.
     */
    public boolean rewritesPurged(long writtenMs, long nowMs) {
        return tier == null && writtenMs <= nowMs - Math.min(segmentMs, PURGE_MS);
    }

    /** Whether {@code max.compaction.lag.ms} applies. */
    public boolean hasCompactionDeadline() {
        return isCompacted && compaction.lagMaxMs() < Long.MAX_VALUE;
    }

    /**
     * The age at which a segment rolls. Jitter reduces it by at most half.
     *
     * @param seed determines the jitter
     */
    public long rollMs(long seed) {
        long ageMs = isCompacted ? Math.min(segmentMs, compaction.lagMaxMs()) : segmentMs;
        return ageMs - Math.floorMod(seed, Math.max(1, Math.min(segmentJitterMs, ageMs / 2)));
    }

    public LogConfig withSegmentBytes(int bytes) {
        return toBuilder().segmentBytes(bytes).build();
    }

    public LogConfig withIndexIntervalBytes(int bytes) {
        return toBuilder().indexIntervalBytes(bytes).build();
    }

    public LogConfig withRetention(long ms, long bytes) {
        return toBuilder().retentionMs(ms).retentionBytes(bytes).build();
    }

    /** A builder initialized with these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Builds a modified configuration. */
    public static final class Builder {
        private int segmentBytes;
        private long segmentMs;
        private long segmentJitterMs;
        private int indexBytes;
        private int indexIntervalBytes;
        private int maxMessageBytes;
        private int maxDecompressedBytes;
        private @Nullable StoredCompression compression;
        private boolean isLogAppendTime;
        private long timestampBeforeMaxMs;
        private long timestampAfterMaxMs;
        private long retentionMs;
        private long retentionBytes;
        private long fileDeleteDelayMs;
        private long flushMessages;
        private long flushMs;
        private boolean isDeleted;
        private boolean isCompacted;
        private CompactionRules compaction;
        private final boolean isRestoring;
        private boolean isMirrored;
        private final long retentionPausedUntilMs;
        private @Nullable RecordCheck recordCheck;
        private @Nullable TierSettings tier;
        private @Nullable RetentionHold hold;
        private boolean hasDeadLetters;
        private TopicErasures erasures;

        private Builder(LogConfig from) {
            segmentBytes = from.segmentBytes;
            segmentMs = from.segmentMs;
            segmentJitterMs = from.segmentJitterMs;
            indexBytes = from.indexBytes;
            indexIntervalBytes = from.indexIntervalBytes;
            maxMessageBytes = from.maxMessageBytes;
            maxDecompressedBytes = from.maxDecompressedBytes;
            compression = from.compression;
            isLogAppendTime = from.isLogAppendTime;
            timestampBeforeMaxMs = from.timestampBeforeMaxMs;
            timestampAfterMaxMs = from.timestampAfterMaxMs;
            retentionMs = from.retentionMs;
            retentionBytes = from.retentionBytes;
            fileDeleteDelayMs = from.fileDeleteDelayMs;
            flushMessages = from.flushMessages;
            flushMs = from.flushMs;
            isDeleted = from.isDeleted;
            isCompacted = from.isCompacted;
            compaction = from.compaction;
            isRestoring = from.isRestoring;
            isMirrored = from.isMirrored;
            retentionPausedUntilMs = from.retentionPausedUntilMs;
            recordCheck = from.recordCheck;
            tier = from.tier;
            hold = from.hold;
            hasDeadLetters = from.hasDeadLetters;
            erasures = from.erasures;
        }

        public Builder segmentBytes(int value) {
            segmentBytes = value;
            return this;
        }

        public Builder segmentMs(long value) {
            segmentMs = value;
            return this;
        }

        public Builder segmentJitterMs(long value) {
            segmentJitterMs = value;
            return this;
        }

        public Builder indexBytes(int value) {
            indexBytes = value;
            return this;
        }

        public Builder indexIntervalBytes(int value) {
            indexIntervalBytes = value;
            return this;
        }

        public Builder maxMessageBytes(int value) {
            maxMessageBytes = value;
            return this;
        }

        public Builder maxDecompressedBytes(int value) {
            maxDecompressedBytes = value;
            return this;
        }

        public Builder compression(@Nullable StoredCompression value) {
            compression = value;
            return this;
        }

        public Builder isLogAppendTime(boolean value) {
            isLogAppendTime = value;
            return this;
        }

        public Builder timestampBeforeMaxMs(long value) {
            timestampBeforeMaxMs = value;
            return this;
        }

        public Builder timestampAfterMaxMs(long value) {
            timestampAfterMaxMs = value;
            return this;
        }

        public Builder retentionMs(long value) {
            retentionMs = value;
            return this;
        }

        public Builder retentionBytes(long value) {
            retentionBytes = value;
            return this;
        }

        public Builder fileDeleteDelayMs(long value) {
            fileDeleteDelayMs = value;
            return this;
        }

        public Builder flushMessages(long value) {
            flushMessages = value;
            return this;
        }

        public Builder flushMs(long value) {
            flushMs = value;
            return this;
        }

        public Builder isDeleted(boolean value) {
            isDeleted = value;
            return this;
        }

        public Builder isCompacted(boolean value) {
            isCompacted = value;
            return this;
        }

        public Builder compaction(CompactionRules value) {
            compaction = value;
            return this;
        }

        public Builder isMirrored(boolean value) {
            isMirrored = value;
            return this;
        }

        public Builder recordCheck(@Nullable RecordCheck value) {
            recordCheck = value;
            return this;
        }

        public Builder tier(@Nullable TierSettings value) {
            tier = value;
            return this;
        }

        public Builder hold(@Nullable RetentionHold value) {
            hold = value;
            return this;
        }

        public Builder hasDeadLetters(boolean value) {
            hasDeadLetters = value;
            return this;
        }

        public Builder erasures(TopicErasures value) {
            erasures = value;
            return this;
        }

        public LogConfig build() {
            return new LogConfig(
                    segmentBytes,
                    segmentMs,
                    segmentJitterMs,
                    indexBytes,
                    indexIntervalBytes,
                    maxMessageBytes,
                    maxDecompressedBytes,
                    compression,
                    isLogAppendTime,
                    timestampBeforeMaxMs,
                    timestampAfterMaxMs,
                    retentionMs,
                    retentionBytes,
                    fileDeleteDelayMs,
                    flushMessages,
                    flushMs,
                    isDeleted,
                    isCompacted,
                    compaction,
                    isRestoring,
                    isMirrored,
                    retentionPausedUntilMs,
                    recordCheck,
                    tier,
                    hold,
                    hasDeadLetters,
                    erasures);
        }
    }
}
