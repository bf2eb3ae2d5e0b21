package io.taffrail.gateway.definition;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import java.util.Map;

/**
 * How much of a topic is kept.
 *
 * @param ms the age up to which records stay; the largest number for ever
 * @param bytes the size up to which a partition may grow; the largest number for any
 * @param isCompacted whether only the last record of each key is kept for so long
 */
record Retained(long ms, long bytes, boolean isCompacted) {

    /** Of a topic that has, or would have, these settings of its own. */
    static Retained of(EffectiveConfigs configs, Map<String, String> own) {
        String policy = value(configs, own, TopicConfigs.CLEANUP_POLICY);
        boolean isCompacted = policy.contains("compact");
        return policy.contains("delete")
                ? new Retained(
                        bound(value(configs, own, TopicConfigs.RETENTION_MS)),
                        bound(value(configs, own, TopicConfigs.RETENTION_BYTES)),
                        isCompacted)
                : new Retained(Long.MAX_VALUE, Long.MAX_VALUE, isCompacted);
    }

    boolean isMoreThan(Retained other) {
        return ms > other.ms || bytes > other.bytes || (!isCompacted && other.isCompacted);
    }

    private static String value(EffectiveConfigs configs, Map<String, String> own, String name) {
        return configs.topicValue(own, TopicConfigs.key(name)).value();
    }

    /** Minus one is no bound. */
    private static long bound(String value) {
        long number = Long.parseLong(value.strip());
        return number < 0 ? Long.MAX_VALUE : number;
    }
}
