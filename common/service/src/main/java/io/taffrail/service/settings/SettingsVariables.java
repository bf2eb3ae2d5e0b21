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
 * Environment variables as Kafka's images take them: {@code KAFKA_NUM_PARTITIONS} is {@code
 * num.partitions}. Programs have variables of their own with this beginning, such as {@code
 * KAFKA_HOME}, so one that resembles no setting is left alone.
 */
final class SettingsVariables {

    private static final String PREFIX = "KAFKA_";

    /**
     * Kubernetes sets KAFKA_PORT where a service is called kafka. Who starts Kafka's image gives a
     * node any id, and the data of a node keep theirs.
     */
    private static final Set<String> NOT_MEANT = Set.of("port", "node.id", "broker.id");

    private SettingsVariables() {}

    static List<Given> in(Map<String, String> environment) {
        var settings = new ArrayList<Given>();
        new TreeMap<>(environment)
                .forEach((variable, value) -> {
                    if (variable.startsWith(PREFIX)) {
                        String name = name(variable.substring(PREFIX.length()));
                        Given mounted =
                                MountedSecrets.find(MountedSecrets.FOLDER, variable, name, value);
                        if (mounted != null) {
                            settings.add(mounted);
                        } else if (isMeantForBrokers(name)) {
                            settings.add(new Given(name, value, variable));
                        }
                    }
                });
        // Spring reads the others that begin with TAFFRAIL_, but more than one property follows
        // from
        // these.
        for (String name : NodeNames.OF_UP) {
            String variable = name.replace('.', '_').toUpperCase(Locale.ROOT);
            String value = environment.get(variable);
            if (value != null) {
                settings.add(new Given(name, value, variable));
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
        return !NOT_MEANT.contains(name)
                && (BrokerConfigs.find(name) != null
                        || SettingsReview.remedy(name) != null
                        || SettingsReview.meant(name) != null);
    }
}
