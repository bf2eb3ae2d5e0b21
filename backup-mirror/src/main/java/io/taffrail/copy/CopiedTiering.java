package io.taffrail.copy;

import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Decides which settings of tiered storage a restored or mirrored topic gets. Pure. */
public final class CopiedTiering {
    /** The defaults that a tiered topic keeps in a cluster with others. */
    public static final Set<String> LIMITS =
            Set.of(
                    TierConfigs.LOCAL_RETENTION_MS,
                    TierConfigs.LOCAL_RETENTION_BYTES,
                    TierConfigs.COPY_LAG_MS,
                    TierConfigs.COPY_LAG_BYTES);

    private CopiedTiering() {}

    public static boolean isPossible(MetadataImage target) {
        return target.brokers().stream().allMatch(each -> TierConfigs.hasStore(target, each.id()));
    }

    /** Whether a broker setting is the default of one of the {@link #LIMITS}. */
    public static boolean isDefaultLimit(String name) {
        return name.startsWith("log.") && LIMITS.contains(name.substring("log.".length()));
    }

    /** The note for a topic that cannot stay tiered. */
    public static String note(String topic) {
        return "Topic %s is not tiered in the target, whose disks must hold all its records. Tiering needs %s on every broker."
                .formatted(topic, TierConfigs.URL);
    }

    /**
     * Changes the overrides of a tiered topic to those of a tiered copy.
     *
     * @param inherited the value that the copy has for a setting without an override
     */
    public static void adapt(Map<String, String> settings, UnaryOperator<String> inherited) {
        // These are decisions about the source's own bucket and replicas.
        settings.remove(TierConfigs.COPY_DISABLE);
        settings.remove(TierConfigs.DELETE_ON_DISABLE);
        settings.remove(TierConfigs.NEVER_COMPACTED);
        settings.put(TierConfigs.ENABLE, "true");
        UnaryOperator<String> values =
                name -> settings.getOrDefault(name, inherited.apply(name)).strip();
        limit(settings, TierConfigs.LOCAL_RETENTION_MS, values.apply(TopicConfigs.RETENTION_MS));
        limit(
                settings,
                TierConfigs.LOCAL_RETENTION_BYTES,
                values.apply(TopicConfigs.RETENTION_BYTES));
        // A default that was changed later does not compact a tiered topic.
        String policy = values.apply(TopicConfigs.CLEANUP_POLICY);
        if (policy.contains("compact")) {
            settings.put(TopicConfigs.CLEANUP_POLICY, policy.contains("delete") ? "delete" : "");
        }
    }

    /** A default can exceed the limit of both tiers, but an override is rejected if it does. */
    private static void limit(Map<String, String> settings, String name, String totalText) {
        long total = Long.parseLong(totalText);
        settings.computeIfPresent(
                name,
                (_, text) -> {
                    long local = Long.parseLong(text.strip());
                    return total >= 0 && (local > total || local == -1)
                            ? Long.toString(TierConfigs.LIKE_TOTAL)
                            : text;
                });
    }
}
