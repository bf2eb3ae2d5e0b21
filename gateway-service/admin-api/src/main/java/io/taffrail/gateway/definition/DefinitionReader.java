package io.taffrail.gateway.definition;

import io.taffrail.gateway.definition.TopicDefinition.Lines;
import io.taffrail.gateway.json.JsonFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a file of topic definitions that was exported and possibly edited by hand. Every error is
 * rejected with its line number, so that an import never does something that the file's author did
 * not intend.
 */
public final class DefinitionReader {

    private static final String TOPICS = "topics";
    private static final String NAME = "name";
    private static final String PARTITIONS = "partitions";
    private static final String REPLICAS = "replicas";
    private static final String SETTINGS = "settings";
    private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,8}");

    private final JsonParser json;

    private DefinitionReader(JsonParser json) {
        this.json = json;
    }

    /**
     * Returns the topics of {@code {"topics":[…]}}, or the single topic of a file without a list.
     *
     * @throws IllegalArgumentException with the line and the cause
     */
    public static List<TopicDefinition> read(byte[] utf8) {
        JsonFault fault = JsonFault.of(utf8, 0, utf8.length);
        if (fault != null) {
            throw new IllegalArgumentException("The file is not JSON at " + fault);
        }
        try (JsonParser json = JsonMapper.shared().createParser(utf8)) {
            return new DefinitionReader(json).file();
        }
    }

    private List<TopicDefinition> file() {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            throw invalid("The file must contain an object such as {\"topics\":[…]}.");
        }
        if (json.nextToken() == JsonToken.END_OBJECT) {
            throw invalid("The file defines no topics. Use {\"topics\":[…]}.");
        }
        if (!json.currentName().equals(TOPICS)) {
            return List.of(topic(json.currentTokenLocation().getLineNr()));
        }
        List<TopicDefinition> topics = list();
        if (json.nextToken() != JsonToken.END_OBJECT) {
            throw invalid(
                    "Unknown field \"%s\" next to \"topics\". Remove it."
                            .formatted(json.currentName()));
        }
        return topics;
    }

    private List<TopicDefinition> list() {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw invalid("The field topics must be an array: {\"topics\":[…]}.");
        }
        List<TopicDefinition> topics = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() != JsonToken.START_OBJECT) {
                throw invalid("Each topic must be an object such as {\"name\":…}.");
            }
            int line = line();
            json.nextToken();
            topics.add(topic(line));
        }
        return topics;
    }

    /** Reads a topic, starting at its first field. */
    private TopicDefinition topic(int line) {
        String name = null;
        Integer partitions = null;
        Integer replicas = null;
        Map<String, String> settings = null;
        Map<String, Integer> lines = new HashMap<>();
        for (; json.currentToken() != JsonToken.END_OBJECT; json.nextToken()) {
            String field = json.currentName();
            requireOnce(lines, field);
            json.nextToken();
            switch (field) {
                case NAME -> name = name();
                case PARTITIONS -> partitions = count(field);
                case REPLICAS -> replicas = count(field);
                case SETTINGS -> settings = settings(lines);
                default ->
                        throw invalid(
                                ("Unknown field \"%s\". The valid fields are name,"
                                                + " partitions, replicas and settings.")
                                        .formatted(field));
            }
        }
        if (name == null) {
            throw invalid(line, "The topic that starts on this line has no name.");
        }
        return new TopicDefinition(name, partitions, replicas, settings, new Lines(line, lines));
    }

    private String name() {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw invalid("The field name must be a string.");
        }
        return json.getString();
    }

    private @Nullable Integer count(String field) {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return null;
        }
        boolean isCount =
                json.currentToken() == JsonToken.VALUE_NUMBER_INT
                        && COUNT.matcher(json.getString()).matches();
        if (!isCount) {
            throw invalid("The field %s must be a positive integer.".formatted(field));
        }
        int count = Integer.parseInt(json.getString());
        if (field.equals(REPLICAS) && count > Short.MAX_VALUE) {
            throw invalid(
                    "The field replicas is %d. The limit is %d.".formatted(count, Short.MAX_VALUE));
        }
        return count;
    }

    private @Nullable Map<String, String> settings(Map<String, Integer> lines) {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return null;
        }
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw invalid(
                    "The field settings must be an object such as {\"retention.ms\":\"86400000\"}.");
        }
        Map<String, String> settings = new HashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String setting = json.currentName();
            requireOnce(lines, setting);
            json.nextToken();
            switch (json.currentToken()) {
                // Keeps the literal text, so that a 64-bit number loses no precision.
                case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE ->
                        settings.put(setting, json.getString());
                // Same as omitting the setting: the cluster's value applies.
                case VALUE_NULL -> {}
                default ->
                        throw invalid(
                                "The value of %s must be a string, a number or a boolean."
                                        .formatted(setting));
            }
        }
        return settings;
    }

    private void requireOnce(Map<String, Integer> lines, String field) {
        Integer before = lines.putIfAbsent(field, line());
        if (before != null) {
            throw invalid(
                    "%s is already defined on line %d. Remove one of the definitions."
                            .formatted(field, before));
        }
    }

    private int line() {
        return json.currentTokenLocation().getLineNr();
    }

    private IllegalArgumentException invalid(String cause) {
        return invalid(line(), cause);
    }

    static IllegalArgumentException invalid(int line, String cause) {
        return new IllegalArgumentException("line " + line + ": " + cause);
    }
}
