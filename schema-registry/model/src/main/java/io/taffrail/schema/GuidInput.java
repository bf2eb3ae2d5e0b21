package io.taffrail.schema;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The text that metadata and rules contribute to a GUID. See {@code docs/formats/schemas.md}. */
final class GuidInput {

    private GuidInput() {}

    static String ofMetadata(String json) {
        return fields(RegistryEntryCodec.JSON.readTree(json), "tags", "properties", "sensitive");
    }

    static String ofRules(String json) {
        JsonNode all = RegistryEntryCodec.JSON.readTree(json);
        return Stream.of("migrationRules", "domainRules", "encodingRules")
                .flatMap(phase -> all.path(phase).valueStream())
                .map(GuidInput::rule)
                .collect(Collectors.joining());
    }

    private static String rule(JsonNode rule) {
        return fields(rule, "name", "doc")
                + (rule.hasNonNull("kind") ? fields(rule, "kind") : "TRANSFORM")
                + (rule.hasNonNull("mode") ? fields(rule, "mode") : "WRITEREAD")
                + fields(rule, "type", "tags", "params", "expr", "onSuccess", "onFailure")
                + (rule.path("disabled").asBoolean(false) ? "\1" : "");
    }

    private static String fields(JsonNode object, String... names) {
        return Stream.of(names).map(name -> flat(object.path(name))).collect(Collectors.joining());
    }

    private static String flat(JsonNode value) {
        if (value.isObject()) {
            return value.propertyNames().stream()
                    .sorted()
                    .map(name -> name + flat(value.path(name)))
                    .collect(Collectors.joining());
        }
        if (value.isArray()) {
            return value.valueStream()
                    .map(GuidInput::flat)
                    .sorted()
                    .distinct()
                    .collect(Collectors.joining());
        }
        return value.isNull() || value.isMissingNode() ? "" : value.asString();
    }
}
