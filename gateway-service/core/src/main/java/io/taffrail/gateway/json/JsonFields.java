package io.taffrail.gateway.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object, by name. A null field is the same as an absent one. An invalid value
 * causes an {@link IllegalArgumentException} that names the field.
 */
public record JsonFields(Map<String, JsonObject> byName) {

    public static JsonFields of(JsonObject object) {
        Map<String, JsonObject> byName = new HashMap<>();
        while (object.next()) {
            if (!object.isNull()) {
                byName.put(object.name(), object.field());
            }
        }
        return new JsonFields(byName);
    }

    /** Rejects all other fields, which could change the meaning of the request. */
    public JsonFields only(String of, Set<String> known) {
        for (String name : byName.keySet()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "unknown field \""
                                + name
                                + "\" in "
                                + of
                                + ": use "
                                + String.join(", ", new TreeSet<>(known)));
            }
        }
        return this;
    }

    public @Nullable JsonObject get(String name) {
        return byName.get(name);
    }

    public boolean has(String name) {
        return byName.containsKey(name);
    }

    public String text(String name, String otherwise) {
        JsonObject field = get(name);
        return field == null ? otherwise : field.text();
    }

    public long number(String name, long otherwise) {
        JsonObject field = get(name);
        if (field == null) {
            return otherwise;
        }
        Long number = field.integer();
        if (number == null || number < 0) {
            throw invalid(field, "a non-negative integer");
        }
        return number;
    }

    public <T> T option(
            String name, T otherwise, Function<String, @Nullable T> parse, String allowed) {
        JsonObject field = get(name);
        if (field == null) {
            return otherwise;
        }
        T value = parse.apply(field.text());
        if (value == null) {
            throw invalid(field, allowed);
        }
        return value;
    }

    /** The fields of a nested object; none if it is absent. */
    public JsonFields object(String name, String example) {
        JsonObject field = get(name);
        if (field == null) {
            return new JsonFields(Map.of());
        }
        if (!field.isObject()) {
            throw invalid(field, example);
        }
        return of(field.object());
    }

    /** The elements of an array of strings or numbers, as text; null if the field is absent. */
    public @Nullable List<String> texts(String name, String example) {
        JsonObject field = get(name);
        if (field == null) {
            return null;
        }
        if (!field.isArray()) {
            throw invalid(field, example);
        }
        return texts(field);
    }

    public static List<String> texts(JsonObject arrayField) {
        List<String> texts = new ArrayList<>();
        JsonArray each = arrayField.array();
        while (each.next()) {
            texts.add(each.text());
        }
        return texts;
    }

    public static IllegalArgumentException invalid(JsonObject field, String remedy) {
        return new IllegalArgumentException(
                "\"" + field.name() + "\" is " + field.text() + ": use " + remedy);
    }
}
