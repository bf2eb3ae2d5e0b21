package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Units;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One resource in the set-up file.
 *
 * @param fields with the types of the API, and with the values of variables, so they can be secret
 * @param lines of its fields and settings, by name
 */
record Entry(int line, ObjectNode fields, Map<String, Integer> lines) {

    private static final List<String> IDENTIFYING = List.of("topic", "name", "group", "subject");

    boolean has(String field) {
        return fields.has(field);
    }

    /** Empty if the field is missing or null. */
    String text(String field) {
        return fields.hasNonNull(field) ? fields.path(field).asString() : "";
    }

    List<String> texts(String field) {
        return fields.path(field).valueStream().map(JsonNode::asString).toList();
    }

    /** A null value restores the default. */
    Map<String, @Nullable String> settings(String field) {
        Map<String, @Nullable String> settings = new LinkedHashMap<>();
        fields.path(field)
                .forEachEntry((name, value) ->
                        settings.put(name, value.isNull() ? null : value.asString()));
        return settings;
    }

    /** As above, with durations and sizes such as {@code 7d} as plain numbers. */
    Map<String, @Nullable String> plainSettings(String field) {
        Map<String, @Nullable String> settings = settings(field);
        try {
            settings.replaceAll((name, value) ->
                    value == null ? null : Units.settings(Map.of(name, value)).get(name));
        } catch (CommandFailure e) {
            throw new Rejection(String.valueOf(e.getMessage()));
        }
        return settings;
    }

    /** A copy of the fields, without those that belong in the request's path. */
    ObjectNode body(String... omitted) {
        return fields.deepCopy().remove(List.of(omitted));
    }

    int lineOf(String field) {
        return lines.getOrDefault(field, line);
    }

    /** The cluster's messages have no lines, but usually name the field or setting. */
    int lineOfMessage(String message) {
        return lines.keySet().stream()
                .filter(name -> !IDENTIFYING.contains(name))
                .filter(name ->
                        Pattern.compile("(?i)(?<![\\w.])" + Pattern.quote(name) + "(?!\\.?\\w)")
                                .matcher(message)
                                .find())
                .max(Comparator.comparingInt(String::length))
                .map(this::lineOf)
                .orElse(line);
    }

    @Override
    public String toString() {
        return "the entry on line " + line;
    }
}
