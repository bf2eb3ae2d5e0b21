package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The members of one object in a frame, by name. Null is the same as nothing. An invalid value is
 * an {@link IllegalArgumentException} that names the member.
 */
record FrameMembers(Map<String, JsonObject> byName) {

    static FrameMembers of(JsonObject object) {
        Map<String, JsonObject> byName = new HashMap<>();
        while (object.next()) {
            if (!object.isNull()) {
                byName.put(object.name(), object.member());
            }
        }
        return new FrameMembers(byName);
    }

    /** Refuses all other members, which could change the meaning of the frame. */
    FrameMembers only(String of, Set<String> known) {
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

    @Nullable JsonObject get(String name) {
        return byName.get(name);
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    String text(String name, String otherwise) {
        JsonObject member = get(name);
        return member == null ? otherwise : member.text();
    }

    long number(String name, long otherwise) {
        JsonObject member = get(name);
        if (member == null) {
            return otherwise;
        }
        Long number = member.integer();
        if (number == null || number < 0) {
            throw wrong(member, "a non-negative integer");
        }
        return number;
    }

    <T> T option(String name, T otherwise, Function<String, @Nullable T> parse, String allowed) {
        JsonObject member = get(name);
        if (member == null) {
            return otherwise;
        }
        T value = parse.apply(member.text());
        if (value == null) {
            throw wrong(member, allowed);
        }
        return value;
    }

    /** The members of that member, which has none when it is not there. */
    FrameMembers object(String name, String example) {
        JsonObject member = get(name);
        if (member == null) {
            return new FrameMembers(Map.of());
        }
        if (!member.isObject()) {
            throw wrong(member, example);
        }
        return of(member.object());
    }

    /** The elements of an array of strings or numbers, as text; null when it is not there. */
    @Nullable List<String> texts(String name, String example) {
        JsonObject member = get(name);
        if (member == null) {
            return null;
        }
        if (!member.isArray()) {
            throw wrong(member, example);
        }
        return texts(member);
    }

    static List<String> texts(JsonObject arrayMember) {
        List<String> texts = new ArrayList<>();
        JsonArray each = arrayMember.array();
        while (each.next()) {
            texts.add(each.text());
        }
        return texts;
    }

    static IllegalArgumentException wrong(JsonObject member, String right) {
        return new IllegalArgumentException(
                "\"" + member.name() + "\" is " + member.text() + ": use " + right);
    }
}
