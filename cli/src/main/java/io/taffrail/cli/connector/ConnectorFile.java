package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.InputFile;
import io.taffrail.text.PropertiesText;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A connector definition from a file: {@code {"name", "config"}} as in Connect's REST API, the
 * settings alone, or the properties of a standalone worker.
 *
 * @param name null if the file has none
 * @param initialState null for running
 */
record ConnectorFile(
        @Nullable String name, Map<String, String> config, @Nullable String initialState) {

    /** Comments may precede JSON, and must not cause it to be parsed as properties. */
    private static final Pattern JSON_START = Pattern.compile("(?:\\s|\\h|(?:#|//).*+)*+[{\\[]");

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(
                            JsonReadFeature.ALLOW_JAVA_COMMENTS,
                            JsonReadFeature.ALLOW_YAML_COMMENTS)
                    .build();

    /**
     * @param file its name, or {@code -} for standard input
     * @throws CommandFailure if it has no connector
     */
    static ConnectorFile read(String file) {
        String remedy =
                "Specify a connector file or - for standard input, or use -c to configure a connector named %s."
                        .formatted(file);
        return parse(file, InputFile.read(file, remedy));
    }

    static ConnectorFile parse(String file, String text) {
        if (text.isBlank()) {
            throw new CommandFailure(file + " is empty. Expected a connector configuration.");
        }
        return JSON_START.matcher(text).lookingAt() ? ofJson(file, text) : ofProperties(file, text);
    }

    private static ConnectorFile ofJson(String file, String text) {
        JsonNode json;
        try {
            json = JSON.readTree(text);
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw new CommandFailure(
                    file
                            + " is not valid JSON"
                            + (line > 0 ? " (line " + line + ")" : "")
                            + ": "
                            + e.getOriginalMessage());
        }
        if (!json.isObject()) {
            throw new CommandFailure(
                    file + " must contain one connector object: {\"name\": …, \"config\": {…}}");
        }
        JsonNode settings = json.path("config").isObject() ? json.path("config") : json;
        var config = new TreeMap<String, String>();
        settings.properties()
                .forEach(each -> {
                    JsonNode value = each.getValue();
                    if (value.isContainer()) {
                        throw new CommandFailure(
                                "%s: the setting %s is %s. Use a string."
                                        .formatted(
                                                file,
                                                each.getKey(),
                                                value.isArray() ? "an array" : "an object"));
                    }
                    if (!value.isNull()) {
                        config.put(each.getKey(), value.asString());
                    }
                });
        return new ConnectorFile(
                json.path("name").asString(config.get("name")),
                config,
                settings == json ? null : json.path("initial_state").asString(null));
    }

    private static ConnectorFile ofProperties(String file, String text) {
        var config = new TreeMap<>(PropertiesText.values(file, text));
        if (config.keySet().stream()
                .anyMatch(name -> name.startsWith("\"") || name.startsWith("{"))) {
            throw new CommandFailure(
                    file
                            + " has other text before its JSON. Remove everything before the first {.");
        }
        return new ConnectorFile(config.get("name"), config, null);
    }
}
