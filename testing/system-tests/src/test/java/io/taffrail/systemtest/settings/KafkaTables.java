package io.taffrail.systemtest.settings;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigConstraint;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.ConfigType;
import io.taffrail.kernel.config.ConfigUse;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.SettingsReview;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.config.TransactionConfigs;
import io.taffrail.service.settings.StartSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates the Markdown tables of the settings that have Kafka's names. */
final class KafkaTables {

    private static final String NOTHING =
            "Accepted for compatibility with Kafka; it has no effect, because ";

    private static final String AT_START = " Requires a restart.";

    private static final long SECOND_MS = 1_000;
    private static final long DAY_MS = 86_400_000;

    private KafkaTables() {}

    /** The topic settings, each with the broker settings that provide its default. */
    static String topics() {
        var rows = new StringBuilder();
        rows.append(
                "| Broker setting | Topic setting | Default | Values | Description |\n|---|---|---|---|---|\n");
        for (ConfigKey key : TopicConfigs.all().keys()) {
            if (!(key.constraint() instanceof ConfigConstraint.Only)) {
                rows.append(
                        "| %s | `%s` | %s | %s | %s |\n"
                                .formatted(
                                        synonyms(key),
                                        key.name(),
                                        defaultOf(key),
                                        values(key),
                                        key.documentation()));
            }
        }
        return rows.toString();
    }

    /** The broker settings that are neither topic defaults nor specific to coordinators. */
    static String brokers() {
        Set<String> elsewhere = new HashSet<>();
        CoordinatorConfigs.all().forEach(key -> elsewhere.add(key.name()));
        TransactionConfigs.all().forEach(key -> elsewhere.add(key.name()));
        elsewhere.addAll(ListenerConfigs.all().names());
        for (ConfigKey key : TopicConfigs.all().keys()) {
            key.brokerSynonyms().forEach(synonym -> elsewhere.add(synonym.name()));
        }
        return table(
                BrokerConfigs.all().keys().stream()
                        .filter(key -> key.use().hasEffect() && key.use() != ConfigUse.REPORTED)
                        .filter(key -> !elsewhere.contains(key.name()))
                        .toList());
    }

    static String groups() {
        return table(CoordinatorConfigs.all());
    }

    static String transactions() {
        return table(TransactionConfigs.all());
    }

    /** All of them are read at startup. */
    static String listeners() {
        return table(ListenerConfigs.all().keys()).replace(AT_START, "");
    }

    static String singleGroups() {
        return table(
                GroupConfigs.all().keys().stream().filter(key -> key.use().hasEffect()).toList());
    }

    private static String table(Collection<ConfigKey> keys) {
        return "| Setting | Default | Values | Description |\n|---|---|---|---|\n"
                + keys.stream()
                        .map(key ->
                                "| `%s` | %s | %s | %s%s |\n"
                                        .formatted(
                                                key.name(),
                                                defaultOf(key),
                                                values(key),
                                                key.documentation(),
                                                key.use() == ConfigUse.AT_START ? AT_START : ""))
                        .collect(Collectors.joining());
    }

    /** The settings that are accepted from Kafka's files and tools, but have no effect. */
    static String notNeeded() {
        var names = new LinkedHashMap<String, List<String>>();
        for (ConfigKey key : BrokerConfigs.all().keys()) {
            if (!key.use().hasEffect()) {
                names.computeIfAbsent(
                                key.documentation().substring(NOTHING.length()),
                                _ -> new ArrayList<>())
                        .add(key.name());
            }
        }
        return reasons("Reason", names);
    }

    /** The settings that Taffrail does not support, or configures differently. */
    static String missing() {
        var names = new LinkedHashMap<String, List<String>>();
        SettingsReview.unsupported()
                .forEach((remedy, settings) ->
                        names.put(
                                remedy,
                                settings.stream()
                                        .filter(name -> !StartSettings.isNodeSetting(name))
                                        .map(name -> name.endsWith(".") ? name + "*" : name)
                                        .toList()));
        names.values().removeIf(List::isEmpty);
        return reasons("Reason or alternative", names);
    }

    private static String reasons(String title, Map<String, List<String>> names) {
        return "| Settings | %s |\n|---|---|\n".formatted(title)
                + names.entrySet().stream()
                        .map(each ->
                                "| `%s` | %s |\n"
                                        .formatted(
                                                String.join("`, `", each.getValue()),
                                                each.getKey().replaceAll("\\.$", "")))
                        .collect(Collectors.joining());
    }

    private static String synonyms(ConfigKey key) {
        return key.brokerSynonyms().isEmpty()
                ? "–"
                : key.brokerSynonyms().stream()
                        .map(synonym -> "`" + synonym.name() + "`")
                        .collect(Collectors.joining(", "));
    }

    private static String defaultOf(ConfigKey key) {
        String value = key.defaultValue();
        boolean isUnbounded =
                value.equals("" + Long.MAX_VALUE)
                        || value.equals("" + Integer.MAX_VALUE)
                        || value.equals("" + Double.MAX_VALUE)
                        || value.isEmpty();
        return isUnbounded ? "none" : "`" + value + "`" + inWords(key, value);
    }

    /** Long times and large sizes are hard to read in their units. */
    private static String inWords(ConfigKey key, String value) {
        boolean isTime = key.name().endsWith(".ms");
        boolean isSize = key.name().endsWith(".bytes");
        long number = isTime || isSize ? Long.parseLong(value) : 0;
        if (isTime && number >= DAY_MS && number % DAY_MS == 0) {
            return " (" + number / DAY_MS + " d)";
        }
        if (isTime && number >= 60 * SECOND_MS && number % (60 * SECOND_MS) == 0) {
            return " (" + number / SECOND_MS / 60 + " min)";
        }
        return isSize && number >= 1 << 20 ? " (" + (number >> 20) + " MiB)" : "";
    }

    private static String values(ConfigKey key) {
        return switch (key.constraint()) {
            case ConfigConstraint.Any _ -> key.type() == ConfigType.BOOLEAN ? "true, false" : "any";
            case ConfigConstraint.Replicas _ -> "`partition:broker` pairs, `*`";
            case ConfigConstraint.Range range ->
                    range.max() == Double.MAX_VALUE
                            ? "at least " + plain(range.min())
                            : plain(range.min()) + " to " + plain(range.max());
            case ConfigConstraint.GroupDurations _ -> "GROUP=MILLISECONDS";
            case ConfigConstraint.OneOf words -> String.join(", ", words.allowed());
            case ConfigConstraint.AnyOf words -> String.join(", ", words.allowed());
            case ConfigConstraint.Only only -> only.value();
        };
    }

    private static String plain(double bound) {
        return bound == Math.rint(bound) ? Long.toString((long) bound) : Double.toString(bound);
    }
}
