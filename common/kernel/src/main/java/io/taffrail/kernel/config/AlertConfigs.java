package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.MetadataImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cluster-wide settings of alerts, which can change while gateways run. */
public final class AlertConfigs {
    public static final String LAG_MS = "alerts.lag.ms";

    /** What a gateway that publishes alerts declares in its registration. */
    public static final String DECLARED_TOPIC = "alerts.topic";

    private static final Pattern ENTRY = Pattern.compile("(.*\\S)\\s*=\\s*(\\d{1,18})");

    private AlertConfigs() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue.with(
                LAG_MS,
                ConfigType.LIST,
                "",
                new ConfigConstraint.GroupDurations(),
                "The lag thresholds of alerts in milliseconds, such as billing=30000,*=900000. Each entry replaces that of taffrail.alerts.lag for the same group.");
    }

    /** Whether a gateway of the cluster publishes alerts to that topic. */
    public static boolean isTopic(MetadataImage image, String topic) {
        return image.nodes().stream()
                .anyMatch(node ->
                        topic.equals(
                                image.configs(ClusterSettings.declaredBy(node.id()))
                                        .get(DECLARED_TOPIC)));
    }

    /** The thresholds by group. */
    public static Map<String, Long> lagMs(EffectiveConfigs cluster) {
        return parse(cluster.brokerValue(LAG_MS).value());
    }

    static Optional<String> violation(String value) {
        return value.isBlank() || parse(value).size() == value.split(",", -1).length
                ? Optional.empty()
                : Optional.of(
                        "is invalid: list each group once as GROUP=MILLISECONDS, such as billing=30000");
    }

    private static Map<String, Long> parse(String value) {
        Map<String, Long> thresholds = new HashMap<>();
        for (String text : value.split(",", -1)) {
            Matcher entry = ENTRY.matcher(text.strip());
            if (entry.matches()) {
                thresholds.put(entry.group(1), Long.parseLong(entry.group(2)));
            }
        }
        return thresholds;
    }
}
