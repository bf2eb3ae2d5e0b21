package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.Resources.Synonym;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.config.ConfigCatalogue;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.ConfigValue;
import io.taffrail.kernel.config.ConfigValue.Candidate;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts settings of any resource type to and from the v3 API's format. */
final class ConfigChanges {

    /** More than there are settings. */
    private static final int CHANGES_MAX = 1_000;

    private ConfigChanges() {}

    static List<ConfigChange> of(Requests.Alterations alterations) {
        return of(alterations.data(), "data");
    }

    /**
     * @param field the name of the list's field in the request
     */
    static List<ConfigChange> of(@Nullable List<Requests.Alteration> data, String field) {
        if (data == null) {
            throw Cluster.invalid("The field " + field + " is required. It lists the changes.");
        }
        if (data.size() > CHANGES_MAX) {
            throw Cluster.invalid(
                    "The field %s has %d changes, but the limit is %d. List each setting once."
                            .formatted(field, data.size(), CHANGES_MAX));
        }
        List<ConfigChange> changes = new ArrayList<>();
        for (Requests.Alteration alteration : data) {
            changes.add(change(alteration));
        }
        return changes;
    }

    private static ConfigChange change(Requests.Alteration alteration) {
        String name = alteration.name();
        if (name == null) {
            throw Cluster.invalid("Each change requires a name.");
        }
        @Nullable String operation = alteration.operation();
        return switch (operation == null ? "SET" : operation.toUpperCase(Locale.ROOT)) {
            case "SET" -> {
                if (alteration.value() == null) {
                    throw Cluster.invalid("The change of " + name + " requires a value.");
                }
                yield new ConfigChange(name, alteration.value());
            }
            case "DELETE" -> new ConfigChange(name, null);
            default ->
                    throw Cluster.invalid(
                            "Unknown operation "
                                    + operation
                                    + " for "
                                    + name
                                    + ". Use SET or DELETE.");
        };
    }

    /** The change that a {@code PUT} of one setting requests. */
    static ConfigChange set(String name, Requests.Value value) {
        if (value.value() == null) {
            throw Cluster.invalid(
                    "The field value is required. To restore the default, use DELETE.");
        }
        return new ConfigChange(name, value.value());
    }

    /**
     * Rejects an unknown setting with 404 regardless of its value, as Confluent's REST Proxy does.
     *
     * @param rejection supplies the error message for a setting, including what to do instead
     */
    static void requireKnown(
            List<ConfigChange> changes,
            ConfigCatalogue known,
            Function<Map<String, String>, Optional<Rejection>> rejection) {
        for (ConfigChange change : changes) {
            String name = change.name();
            if (known.find(name) == null) {
                throw Cluster.notFound(
                        404,
                        rejection
                                .apply(Map.of(name, ""))
                                .map(Rejection::message)
                                .orElse("Unknown setting " + name + "."));
            }
        }
    }

    /** If a setting is changed twice, the last change applies. */
    static boolean areApplied(Map<String, String> configs, List<ConfigChange> changes) {
        return changes.reversed().stream()
                .map(ConfigChange::name)
                .distinct()
                .allMatch(name ->
                        Objects.equals(
                                configs.get(name),
                                changes.reversed().stream()
                                        .filter(change -> change.name().equals(name))
                                        .findFirst()
                                        .map(ConfigChange::value)
                                        .orElse(null)));
    }

    /** All sources of a value; the first one takes effect. */
    static List<Synonym> synonyms(ConfigValue value) {
        return synonyms(value.candidates());
    }

    static List<Synonym> synonyms(List<Candidate> candidates) {
        return candidates.stream()
                .map(candidate ->
                        new Synonym(
                                candidate.name(), candidate.value(), source(candidate.source())))
                .toList();
    }

    static String source(ConfigSource source) {
        return switch (source) {
            case TOPIC_OVERRIDE -> "DYNAMIC_TOPIC_CONFIG";
            case GROUP_OVERRIDE -> "DYNAMIC_GROUP_CONFIG";
            case DYNAMIC_BROKER -> "DYNAMIC_BROKER_CONFIG";
            case DYNAMIC_ALL_BROKERS -> "DYNAMIC_DEFAULT_BROKER_CONFIG";
            case STATIC_BROKER -> "STATIC_BROKER_CONFIG";
            case DEFAULT -> "DEFAULT_CONFIG";
        };
    }
}
