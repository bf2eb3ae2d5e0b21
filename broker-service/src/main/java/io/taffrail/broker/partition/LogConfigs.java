package io.taffrail.broker.partition;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.StoredCompression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a topic's settings to a log configuration. */
final class LogConfigs {

    private LogConfigs() {}

    static LogConfig of(EffectiveConfigs configs, String topic) {
        LogConfig local = untiered(configs, topic);
        RetentionHold hold = RetentionHold.of(configs, topic);
        LogConfig.Builder config =
                configs.topicBoolean(topic, TierConfigs.ENABLE)
                        ? tiered(local, hold.maxMs(), configs, topic)
                        : local.toBuilder().retentionMs(hold.maxMs());
        return config.hold(hold.extendsRetention() ? hold : null).build();
    }

    private static LogConfig.Builder tiered(
            LogConfig total, long totalMs, EffectiveConfigs configs, String topic) {
        long localMs =
                local(
                        configs.topicLong(topic, TierConfigs.LOCAL_RETENTION_MS),
                        total.retentionMs());
        long localBytes =
                local(
                        configs.topicLong(topic, TierConfigs.LOCAL_RETENTION_BYTES),
                        total.retentionBytes());
        long lagMs = lower(configs.topicLong(topic, TierConfigs.COPY_LAG_MS), localMs);
        // A lag of 0 must not depend on the clock, which can be set back.
        long lagBytes =
                lagMs == 0
                        ? 0
                        : lower(configs.topicLong(topic, TierConfigs.COPY_LAG_BYTES), localBytes);
        return total.toBuilder()
                .retentionMs(localMs)
                .retentionBytes(localBytes)
                // The cluster's default policy can change after a topic was tiered.
                .isCompacted(false)
                .tier(
                        new TierSettings(
                                configs.topicBoolean(topic, TierConfigs.COPY_DISABLE),
                                totalMs,
                                total.retentionBytes(),
                                lagMs,
                                lagBytes));
    }

    private static long local(long limit, long total) {
        return limit == TierConfigs.LIKE_TOTAL ? total : limit;
    }

    /** The lower of two limits, where a negative one is none. */
    private static long lower(long first, long second) {
        return first < 0 || second < 0 ? Math.max(first, second) : Math.min(first, second);
    }

    private static LogConfig untiered(EffectiveConfigs configs, String topic) {
        List<String> policies = configs.topicList(topic, TopicConfigs.CLEANUP_POLICY);
        return new LogConfig(
                configs.topicInt(topic, TopicConfigs.SEGMENT_BYTES),
                configs.topicLong(topic, TopicConfigs.SEGMENT_MS),
                configs.topicLong(topic, TopicConfigs.SEGMENT_JITTER_MS),
                configs.topicInt(topic, TopicConfigs.SEGMENT_INDEX_BYTES),
                configs.topicInt(topic, TopicConfigs.INDEX_INTERVAL_BYTES),
                configs.topicInt(topic, TopicConfigs.MAX_MESSAGE_BYTES),
                configs.topicInt(topic, TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES),
                compression(configs, topic),
                configs.topicText(topic, TopicConfigs.MESSAGE_TIMESTAMP_TYPE)
                        .equals("LogAppendTime"),
                configs.topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                configs.topicLong(topic, TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
                configs.topicLong(topic, TopicConfigs.RETENTION_MS),
                configs.topicLong(topic, TopicConfigs.RETENTION_BYTES),
                configs.topicLong(topic, TopicConfigs.FILE_DELETE_DELAY_MS),
                configs.topicLong(topic, TopicConfigs.FLUSH_MESSAGES),
                configs.topicLong(topic, TopicConfigs.FLUSH_MS),
                policies.contains("delete"),
                policies.contains("compact"),
                new CompactionRules(
                        configs.topicDouble(topic, TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO),
                        configs.topicLong(topic, TopicConfigs.MIN_COMPACTION_LAG_MS),
                        configs.topicLong(topic, TopicConfigs.MAX_COMPACTION_LAG_MS),
                        configs.topicLong(topic, TopicConfigs.DELETE_RETENTION_MS)),
                configs.topicBoolean(topic, BackupConfigs.IN_PROGRESS),
                configs.topicBoolean(topic, MirrorConfigs.IN_PROGRESS),
                configs.topicLong(topic, BackupConfigs.RETENTION_PAUSED_UNTIL_MS),
                null,
                null,
                null,
                DeadLetterPermissions.accepts(configs, topic),
                TopicErasures.NONE);
    }

    /**
     * The number of replicas that must have a record before it is acknowledged. A leader may
     * require more than the minimum that the controllers use for elections, but never fewer: it
     * would acknowledge records that an eligible replica lacks.
     */
    static int minInSync(EffectiveConfigs own, EffectiveConfigs ofCluster, String topic) {
        return Math.max(
                own.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS),
                ofCluster.topicInt(topic, TopicConfigs.MIN_INSYNC_REPLICAS));
    }

    private static @Nullable StoredCompression compression(EffectiveConfigs configs, String topic) {
        String type = configs.topicText(topic, TopicConfigs.COMPRESSION_TYPE);
        return switch (type) {
            case "uncompressed" -> StoredCompression.of(Compression.NONE);
            case "snappy" -> StoredCompression.of(Compression.SNAPPY);
            case "gzip" ->
                    new StoredCompression(
                            Compression.GZIP, configs.topicInt(topic, "compression.gzip.level"));
            case "lz4" ->
                    new StoredCompression(
                            Compression.LZ4, configs.topicInt(topic, "compression.lz4.level"));
            case "zstd" ->
                    new StoredCompression(
                            Compression.ZSTD, configs.topicInt(topic, "compression.zstd.level"));
            // "producer": keep the producer's compression.
            default -> null;
        };
    }
}
