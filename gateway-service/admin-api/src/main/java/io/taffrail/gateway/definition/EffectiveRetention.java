package io.taffrail.gateway.definition;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import java.util.Map;

/**
 * A topic's effective retention.
 *
 * @param ms the maximum age of records; {@code Long.MAX_VALUE} for no limit
 * @param bytes the maximum size of a partition; {@code Long.MAX_VALUE} for no limit
 * @param isCompacted whether only the last record of each key is retained
 */
record EffectiveRetention(long ms, long bytes, boolean isCompacted) {

    /** The retention of a topic with the given overrides. */
    static EffectiveRetention of(EffectiveConfigs configs, Map<String, String> own) {
        String policy = value(configs, own, TopicConfigs.CLEANUP_POLICY);
        boolean isCompacted = policy.contains("compact");
        return policy.contains("delete")
                ? new EffectiveRetention(
                        limit(value(configs, own, TopicConfigs.RETENTION_MS)),
                        limit(value(configs, own, TopicConfigs.RETENTION_BYTES)),
                        isCompacted)
                : new EffectiveRetention(Long.MAX_VALUE, Long.MAX_VALUE, isCompacted);
    }

    boolean isMoreThan(EffectiveRetention other) {
        return ms > other.ms || bytes > other.bytes || (!isCompacted && other.isCompacted);
    }

    private static String value(EffectiveConfigs configs, Map<String, String> own, String name) {
        return configs.topicValue(own, TopicConfigs.key(name)).value();
    }

    /** -1 means no limit. */
    private static long limit(String value) {
        long number = Long.parseLong(value.strip());
        return number < 0 ? Long.MAX_VALUE : number;
    }
}
