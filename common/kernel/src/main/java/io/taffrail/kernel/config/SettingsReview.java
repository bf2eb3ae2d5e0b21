package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.Rejected;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which of the settings that a node was started with will be missed, because Taffrail does not know
 * them or does something else in their place. Kafka starts with unknown settings too, and warns.
 */
public final class SettingsReview {

    private SettingsReview() {}

    /**
     * Stops a start with settings that cannot hold.
     *
     * @throws IllegalArgumentException with the name, the value and what is wrong with it
     */
    public static void require(Map<String, String> properties) {
        BrokerConfigs.refusal(BrokerConfigs.known(properties))
                .map(Rejected::message)
                .ifPresent(message -> {
                    throw new IllegalArgumentException(message);
                });
    }

    /** A sentence for each setting without a use, by name. */
    public static List<String> of(Map<String, String> properties) {
        var warnings = new ArrayList<String>();
        for (String name : new TreeMap<>(properties).keySet()) {
            ConfigKey key = BrokerConfigs.find(name);
            if (key != null && key.use() != ConfigUse.TOLD) {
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
     * What to do instead of setting this, which Kafka knows and Taffrail does otherwise or does not
     * have; null for any other name.
     */
    public static @Nullable String remedy(String name) {
        return AbsentConfigs.remedy(name);
    }

    /**
     * The settings that have a {@link #remedy}, by it. A name that ends in a dot stands for all
     * that begin so.
     */
    public static Map<String, List<String>> absent() {
        return AbsentConfigs.byRemedy();
    }

    /** What is said of a name that neither Taffrail nor Kafka has. */
    public static String unknown(String name) {
        String meant = meant(name);
        return "is not a known Taffrail or Kafka setting and has no effect: "
                + (meant == null ? "check the name" : "did you mean " + meant + "?");
    }

    /** The setting of brokers that was probably meant, or null. */
    public static @Nullable String meant(String name) {
        ConfigKey ofTopics = TopicConfigs.all().find(name);
        return ofTopics != null && !ofTopics.brokerSynonyms().isEmpty()
                ? ofTopics.brokerSynonyms().getFirst().name()
                : NearestName.of(name, BrokerConfigs.all().names());
    }
}
