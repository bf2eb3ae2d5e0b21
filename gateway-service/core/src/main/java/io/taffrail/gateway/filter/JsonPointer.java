package io.taffrail.gateway.filter;

import io.taffrail.gateway.json.JsonScanner;
import io.taffrail.gateway.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pointer into JSON (RFC 6901). It finds its value in the bytes of a document, without a tree and
 * without strings.
 */
public record JsonPointer(List<String> steps) {

    static final int NOT_THERE = -1;

    /** A tilde is always half of an escape. */
    private static final Pattern POINTER = Pattern.compile("/(?:[^~]++|~[01])*+");

    /** An index as RFC 6901 has it; no array of a record has more than nine digits of elements. */
    private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,8}");

    public JsonPointer {
        steps = List.copyOf(steps);
    }

    /** The pointer, or null when the text is none. */
    static @Nullable JsonPointer parse(String text) {
        if (!POINTER.matcher(text).matches()) {
            return null;
        }
        return new JsonPointer(
                Arrays.stream(text.substring(1).split("/", -1))
                        .map(step -> step.replace("~1", "/").replace("~0", "~"))
                        .toList());
    }

    /** The last step that must be the name of a member, or an empty text. */
    String memberName() {
        return steps.reversed().stream()
                .filter(step -> !INDEX.matcher(step).matches() && !step.equals("-"))
                .findFirst()
                .orElse("");
    }

    /** Finds the same value in many documents. */
    Finder finder() {
        return new Finder(steps);
    }

    /** The steps as bytes and numbers. Immutable. */
    static final class Finder {
        private final byte[][] names;
        private final int[] indexes;

        private Finder(List<String> steps) {
            names = new byte[steps.size()][];
            indexes = new int[steps.size()];
            for (int i = 0; i < names.length; i++) {
                String step = steps.get(i);
                names[i] = step.getBytes(StandardCharsets.UTF_8);
                indexes[i] = INDEX.matcher(step).matches() ? Integer.parseInt(step) : NOT_THERE;
            }
        }

        /**
         * Where the value begins, or {@link #NOT_THERE}.
         *
         * @param json valid JSON between these bounds
         */
        int find(byte[] json, int from, int to) {
            int at = JsonScanner.skipSpace(json, from, to);
            for (int step = 0; step < names.length && at >= 0; step++) {
                at =
                        switch (json[at]) {
                            case '{' -> member(json, at, to, names[step]);
                            case '[' -> element(json, at, to, indexes[step]);
                            default -> NOT_THERE;
                        };
            }
            return at;
        }

        private static int member(byte[] json, int object, int to, byte[] name) {
            int at = JsonScanner.skipSpace(json, object + 1, to);
            while (json[at] != '}') {
                int nameEnd = JsonScanner.endOfValue(json, at, to);
                int colon = JsonScanner.skipSpace(json, nameEnd, to);
                int value = JsonScanner.skipSpace(json, colon + 1, to);
                if (JsonText.isString(json, at, nameEnd, name)) {
                    return value;
                }
                at = behindComma(json, JsonScanner.endOfValue(json, value, to), to);
            }
            return NOT_THERE;
        }

        private static int element(byte[] json, int array, int to, int index) {
            int at = JsonScanner.skipSpace(json, array + 1, to);
            for (int left = index; left >= 0 && json[at] != ']'; left--) {
                if (left == 0) {
                    return at;
                }
                at = behindComma(json, JsonScanner.endOfValue(json, at, to), to);
            }
            return NOT_THERE;
        }

        /** The next member or element, or the bracket that closes them all. */
        private static int behindComma(byte[] json, int end, int to) {
            int at = JsonScanner.skipSpace(json, end, to);
            return json[at] == ',' ? JsonScanner.skipSpace(json, at + 1, to) : at;
        }
    }
}
