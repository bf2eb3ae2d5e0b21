package io.taffrail.schema;

import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON form of settings, both in their stored record and in the API. */
public final class ConfigJson {

    private static final String LEVEL = "compatibilityLevel";

    private ConfigJson() {}

    /** Adds the settings to that object. */
    public static ObjectNode write(ObjectNode to, SubjectConfig config) {
        if (config.alias() != null) {
            to.put("alias", config.alias());
        }
        if (config.normalize() != null) {
            to.put("normalize", config.normalize());
        }
        if (config.compatibility() != null) {
            to.put(LEVEL, config.compatibility().name());
        }
        config.additional()
                .forEach((name, json) -> to.set(name, RegistryEntryCodec.JSON.readTree(json)));
        return to;
    }

    static SubjectConfig read(JsonNode value) {
        Map<String, String> additional = new TreeMap<>();
        value.forEachEntry((name, field) -> {
            boolean isOwn =
                    switch (name) {
                        case "subject", "alias", "normalize", LEVEL -> true;
                        default -> false;
                    };
            if (!isOwn && !field.isNull()) {
                additional.put(name, field.toString());
            }
        });
        String level = RegistryEntryCodec.text(value, LEVEL);
        String alias = RegistryEntryCodec.text(value, "alias");
        JsonNode normalize = value.path("normalize");
        return new SubjectConfig(
                level == null ? null : Compatibility.parse(level),
                normalize.isBoolean() ? normalize.booleanValue() : null,
                alias == null || alias.isEmpty() ? null : alias,
                additional);
    }
}
