package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The parts of Confluent's API that this registry rejects, because it would not apply them. */
final class UnsupportedFeatures {

    private static final List<String> PARAMETERS =
            List.of("findTags", "resourceType", "associationType", "lifecycle");

    /** The supported values of each parameter. */
    private static final Map<String, List<String>> VALUES =
            Map.of(
                    "format", List.of("default", "resolved", "serialized", "ignore_extensions"),
                    "referenceFormat", List.of("default", "qualified"),
                    "aliases", List.of("false"));

    private static final List<String> SCHEMA_FIELDS =
            List.of("schemaTagsToAdd", "schemaTagsToRemove", "propagateSchemaTags");

    /** Settings that are accepted only with the value that describes this registry, as JSON. */
    private static final Map<String, String> FIXED_SETTINGS =
            Map.of(
                    "validateFields",
                    "false",
                    "validateRules",
                    "false",
                    "validateNewSchemas",
                    "true",
                    "compatibilityPolicy",
                    "\"STRICT\"",
                    "aliasForDeks",
                    "\"\"");

    private UnsupportedFeatures() {}

    static void rejectParameters(HttpCall call) {
        for (String name : PARAMETERS) {
            if (!call.query(name, "").isEmpty()) {
                throw invalid("The parameter " + name + " is not supported. Omit it.");
            }
        }
        VALUES.forEach((name, allowed) -> {
            String value = call.query(name, "");
            if (!value.isBlank() && !allowed.contains(value.toLowerCase(Locale.ROOT))) {
                throw invalid(
                        name
                                + "="
                                + value
                                + " is not supported. Omit it, or use "
                                + String.join(", ", allowed)
                                + ".");
            }
        });
    }

    static void rejectTags(JsonNode schema) {
        for (String name : SCHEMA_FIELDS) {
            JsonNode value = schema.path(name);
            if (!value.isEmpty() || value.asBoolean(false)) {
                throw invalid(
                        "The field " + name + " is not supported. Write the tags into the schema.");
            }
        }
    }

    /** For a setting that has no effect on the registry's rules. */
    static void rejectSetting(String name, JsonNode value) {
        String fixed = FIXED_SETTINGS.get(name);
        if (value.isNull() || value.toString().equalsIgnoreCase(fixed)) {
            return;
        }
        throw invalid(
                fixed != null
                        ? "The value "
                                + value
                                + " of "
                                + name
                                + " is not supported. Omit it, or use "
                                + fixed
                                + "."
                        : "Unknown setting "
                                + name
                                + ". Use compatibility, compatibilityGroup, normalize, alias, defaultMetadata,"
                                + " overrideMetadata, defaultRuleSet or overrideRuleSet.");
    }

    private static ProblemException invalid(String message) {
        return new ProblemException(Problem.badRequest(message));
    }
}
