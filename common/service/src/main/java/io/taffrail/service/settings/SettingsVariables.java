package io.taffrail.service.settings;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.SettingsReview;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads environment variables as Kafka's container images do: {@code KAFKA_NUM_PARTITIONS} is
 * {@code num.partitions}. Other programs use the same prefix, as in {@code KAFKA_HOME}, so a
 * variable that resembles no setting is ignored.
 */
final class SettingsVariables {

    private static final String PREFIX = "KAFKA_";

    /**
     * Kubernetes sets KAFKA_PORT if a service is named kafka. Users of Kafka's image set an
     * arbitrary node id, but a node's data must keep its id.
     */
    private static final Set<String> IGNORED = Set.of("port", "node.id", "broker.id");

    private SettingsVariables() {}

    static List<GivenSetting> in(Map<String, String> environment) {
        var settings = new ArrayList<GivenSetting>();
        new TreeMap<>(environment)
                .forEach((variable, value) -> {
                    if (variable.startsWith(PREFIX)) {
                        String name = name(variable.substring(PREFIX.length()));
                        GivenSetting mounted =
                                MountedSecrets.find(
                                        MountedSecrets.DIRECTORY, variable, name, value);
                        if (mounted != null) {
                            settings.add(mounted);
                        } else if (isMeantForBrokers(name)) {
                            settings.add(new GivenSetting(name, value, variable));
                        }
                    }
                });
        // Spring reads the other TAFFRAIL_ variables itself, but each of these maps to several
        // properties.
        for (String name : NodeSettingsTranslator.UP_OPTIONS) {
            String variable = name.replace('.', '_').toUpperCase(Locale.ROOT);
            String value = environment.get(variable);
            if (value != null) {
                settings.add(new GivenSetting(name, value, variable));
            }
        }
        return settings;
    }

    /** One underscore is a dot, two are an underscore, three a dash. */
    private static String name(String variable) {
        return variable.replace("___", "-")
                .replace("__", "\0")
                .replace('_', '.')
                .replace('\0', '_')
                .toLowerCase(Locale.ROOT);
    }

    private static boolean isMeantForBrokers(String name) {
        return !IGNORED.contains(name)
                && (BrokerConfigs.find(name) != null
                        || SettingsReview.remedy(name) != null
                        || SettingsReview.suggestion(name) != null);
    }
}
