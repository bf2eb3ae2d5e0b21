package io.taffrail.kernel.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The rule for records that are beyond their topic's retention when they are written. */
public final class LateWrites {
    /** A younger record was only delayed on its way, however short the retention is. */
    private static final long AGE_MS_MIN = 60_000;

    private LateWrites() {}

    /**
     * @param limitMs the age at which retention deletes a record, or -1
     */
    public static boolean isLate(long timestampMs, long limitMs, long nowMs) {
        return timestampMs >= 0
                && limitMs >= 0
                && nowMs - timestampMs > Math.max(limitMs, AGE_MS_MIN);
    }

    /** The command after which the topic keeps such records. */
    public static String command(String topic) {
        return "taffrail topic alter " + topic + " -c retention.ms=-1";
    }

    /** The warning for a record that is stored with this timestamp, or null. */
    public static @Nullable String warning(
            EffectiveConfigs configs, String topic, long timestampMs, long nowMs) {
        if (!configs.topicList(topic, TopicConfigs.CLEANUP_POLICY).contains("delete")
                || configs.topicLong(topic, BackupConfigs.RETENTION_PAUSED_UNTIL_MS) > nowMs) {
            return null;
        }
        RetentionHold hold = RetentionHold.of(configs, topic);
        return isLate(timestampMs, hold.maxMs(), nowMs)
                ? "The timestamp %s is beyond the retention of topic %s (%s=%d). Such records can be deleted within minutes. To keep them, run %s"
                        .formatted(
                                Instant.ofEpochMilli(timestampMs),
                                topic,
                                hold.extendsRetention()
                                        ? TopicConfigs.RETENTION_MAX_MS
                                        : TopicConfigs.RETENTION_MS,
                                hold.maxMs(),
                                command(topic))
                : null;
    }
}
