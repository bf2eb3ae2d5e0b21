package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A connector as people keep it in a file: {@code {"name", "config"}} for Connect's REST API, the
 * settings alone, or the properties of a standalone worker.
 *
 * @param name null where the file has none
 * @param initialState null for running
 */
record ConnectorFile(
        @Nullable String name, Map<String, String> config, @Nullable String initialState) {

    private static final String STANDARD_INPUT = "-";
    private static final String MARK = "\uFEFF";

    /**
     * @param file its name, or {@code -} for standard input
     * @throws CommandFailure when there is none, or it has no connector
     */
    static ConnectorFile read(String file) throws IOException {
        byte[] bytes;
        if (file.equals(STANDARD_INPUT)) {
            bytes = System.in.readAllBytes();
        } else if (Files.isRegularFile(Path.of(file))) {
            bytes = Files.readAllBytes(Path.of(file));
        } else {
            throw new CommandFailure(
                    "File "
                            + file
                            + " does not exist. Specify a connector file or - for standard"
                            + " input, or use -c to configure a connector named "
                            + file
                            + ".");
        }
        return parse(file, bytes);
    }

    static ConnectorFile parse(String file, byte[] bytes) throws IOException {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new CommandFailure(file + " is not valid UTF-8. Convert it first.");
        }
        text = text.startsWith(MARK) ? text.substring(MARK.length()) : text;
        if (text.isBlank()) {
            throw new CommandFailure(file + " is empty. Expected a connector configuration.");
        }
        boolean isJson = text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[");
        return isJson ? ofJson(file, text) : ofProperties(file, text);
    }

    private static ConnectorFile ofJson(String file, String text) {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(text);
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

    private static ConnectorFile ofProperties(String file, String text) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(file + " is not a JSON or properties file: " + e.getMessage());
        }
        var config = new TreeMap<String, String>();
        properties
                .stringPropertyNames()
                .forEach(name -> config.put(name, properties.getProperty(name, "").strip()));
        return new ConnectorFile(config.get("name"), config, null);
    }
}
