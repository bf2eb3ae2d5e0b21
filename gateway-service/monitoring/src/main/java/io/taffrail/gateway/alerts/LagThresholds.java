package io.taffrail.gateway.alerts;

import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.Times;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The maximum age of each group's oldest unprocessed record. */
public record LagThresholds(Map<String, Long> msByGroup) {

    private static final String OTHER_GROUPS = "*";

    /** A failing webhook has no consumer whose owner would notice, so it always has a threshold. */
    private static final long WEBHOOK_MS = 60_000;

    /**
     * @param entries such as {@code billing=5m}
     * @throws IllegalArgumentException for an invalid or repeated entry
     */
    public static LagThresholds parse(List<String> entries) {
        Map<String, Long> thresholds = new HashMap<>();
        for (String entry : entries) {
            String invalid = "taffrail.alerts.lag has the entry '" + entry + "': ";
            int equals = entry.lastIndexOf('=');
            if (equals <= 0) {
                throw new IllegalArgumentException(
                        invalid + "use GROUP=DURATION, such as billing=5m");
            }
            try {
                long ms = Times.durationMs(entry.substring(equals + 1).strip());
                if (thresholds.put(entry.substring(0, equals).strip(), ms) != null) {
                    throw new IllegalArgumentException(invalid + "list each group only once");
                }
            } catch (PlanException e) {
                throw new IllegalArgumentException(invalid + e.getMessage(), e);
            }
        }
        return new LagThresholds(Map.copyOf(thresholds));
    }

    /** These thresholds, overridden by the cluster's dynamic ones. */
    public LagThresholds in(MetadataImage image) {
        Map<String, Long> all = new HashMap<>(msByGroup);
        all.putAll(AlertConfigs.lagMs(EffectiveConfigs.ofCluster(image)));
        if (!all.containsKey(OTHER_GROUPS)) {
            image.access()
                    .webhooks()
                    .keySet()
                    .forEach(id -> all.putIfAbsent(id.group(), WEBHOOK_MS));
        }
        return new LagThresholds(all);
    }

    /** Null if the group has no threshold. */
    public @Nullable Long ms(String group) {
        return msByGroup.getOrDefault(group, msByGroup.get(OTHER_GROUPS));
    }
}
