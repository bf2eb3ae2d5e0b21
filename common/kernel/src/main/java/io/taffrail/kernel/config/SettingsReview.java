package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the startup settings that have no effect because Taffrail does not know them or implements
 * them differently. Like Kafka, a node starts with unknown settings and logs a warning.
 */
public final class SettingsReview {

    private SettingsReview() {}

    /**
     * Aborts the startup if a setting is invalid.
     *
     * @throws IllegalArgumentException with the name, the value and the problem
     */
    public static void require(Map<String, String> properties) {
        BrokerConfigs.rejection(BrokerConfigs.known(properties))
                .map(Rejection::message)
                .ifPresent(message -> {
                    throw new IllegalArgumentException(message);
                });
    }

    /** A warning for each ineffective setting, sorted by name. */
    public static List<String> of(Map<String, String> properties) {
        var warnings = new ArrayList<String>();
        for (String name : new TreeMap<>(properties).keySet()) {
            ConfigKey key = BrokerConfigs.find(name);
            if (key != null && key.use() != ConfigUse.REPORTED) {
                continue;
            }
            String remedy = remedy(name);
            warnings.add(
                    remedy == null
                            ? name + " " + unknown(name)
                            : "%s has no effect: %s".formatted(name, remedy));
        }
        return warnings;
    }

    /**
     * The alternative to a Kafka setting that Taffrail implements differently or does not have;
     * null for any other name.
     */
    public static @Nullable String remedy(String name) {
        return UnsupportedConfigs.remedy(name);
    }

    /**
     * The settings that have a {@link #remedy}, grouped by it. A name that ends in a dot is a
     * prefix.
     */
    public static Map<String, List<String>> unsupported() {
        return UnsupportedConfigs.byRemedy();
    }

    /** The message for a name that neither Taffrail nor Kafka knows. */
    public static String unknown(String name) {
        String suggestion = suggestion(name);
        return "is not a known Taffrail or Kafka setting and has no effect: "
                + (suggestion == null ? "check the name" : "did you mean " + suggestion + "?");
    }

    /** The broker setting that was probably intended, or null. */
    public static @Nullable String suggestion(String name) {
        ConfigKey ofTopics = TopicConfigs.all().find(name);
        return ofTopics != null && !ofTopics.brokerSynonyms().isEmpty()
                ? ofTopics.brokerSynonyms().getFirst().name()
                : NearestName.of(name, BrokerConfigs.all().names());
    }
}
