package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.LateWrites;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.runtime.Clock;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The warning for a write whose timestamps are already beyond its topic's retention. */
record RetentionWarning(TopicDirectory topics, Clock clock) {

    /** Empty unless the timestamp is that old. */
    Set<String> of(String topic, long oldestMs) {
        long nowMs = clock.nowMs();
        String warning =
                LateWrites.isLate(oldestMs, 0, nowMs)
                        ? warning(topics.configs(), topic, oldestMs, nowMs)
                        : null;
        return warning == null ? Set.of() : Set.of(warning);
    }

    /** The warning for a record that is stored with this timestamp, or null. */
    private static @Nullable String warning(
            EffectiveConfigs configs, String topic, long timestampMs, long nowMs) {
        if (!configs.topicList(topic, TopicConfigs.CLEANUP_POLICY).contains("delete")
                || configs.topicLong(topic, BackupConfigs.RETENTION_PAUSED_UNTIL_MS) > nowMs) {
            return null;
        }
        RetentionHold hold = RetentionHold.of(configs, topic);
        return LateWrites.isLate(timestampMs, hold.maxMs(), nowMs)
                ? "The timestamp %s is beyond the retention of topic %s (%s=%d). Such records can be deleted within minutes. To keep them, run %s"
                        .formatted(
                                Instant.ofEpochMilli(timestampMs),
                                topic,
                                hold.extendsRetention()
                                        ? TopicConfigs.RETENTION_MAX_MS
                                        : TopicConfigs.RETENTION_MS,
                                hold.maxMs(),
                                LateWrites.command(topic))
                : null;
    }

    /** Appends the field to an object that has others, unless there are no warnings. */
    static void append(JsonBytes out, Set<String> warnings) {
        String before = ",\"warnings\":[";
        for (String warning : warnings) {
            out.ascii(before).string(warning);
            before = ",";
        }
        if (!warnings.isEmpty()) {
            out.raw((byte) ']');
        }
    }
}
