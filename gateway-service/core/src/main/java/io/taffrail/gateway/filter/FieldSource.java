package io.taffrail.gateway.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.json.JsonText;
import io.taffrail.text.JsonScanner;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a request has a value, such as its key: {@code header:NAME}, or a JSON pointer into the
 * body. Immutable.
 */
public final class FieldSource {

    private static final String HEADER = "header:";

    private final String text;
    private final JsonPointer.@Nullable Finder finder;

    private FieldSource(String text, JsonPointer.@Nullable Finder finder) {
        this.text = text;
        this.finder = finder;
    }

    /** Whether the text is meant as a source, although it may be invalid. */
    public static boolean isMeant(String text) {
        return text.startsWith(HEADER) || text.startsWith("/");
    }

    /**
     * @param option names the text in an error message
     * @throws IllegalArgumentException if the text is invalid
     */
    public static FieldSource parse(String option, String text) {
        if (text.startsWith(HEADER)) {
            var _ = HeaderNames.storable(option, text.substring(HEADER.length()));
            return new FieldSource(text, null);
        }
        JsonPointer pointer = JsonPointer.parse(text);
        if (pointer == null) {
            throw new IllegalArgumentException(
                    "%s is '%s': use header:NAME, or a JSON pointer such as /customer/id"
                            .formatted(option, text));
        }
        return new FieldSource(text, pointer.finder());
    }

    public boolean isHeader() {
        return finder == null;
    }

    /** The bytes without a byte-order mark if they are JSON, or else null. */
    public static byte @Nullable [] json(byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        int start = Utf8.afterByteOrderMark(bytes, 0, bytes.length);
        byte[] text = start == 0 ? bytes : Arrays.copyOfRange(bytes, start, bytes.length);
        return JsonScanner.isJson(text, 0, text.length) ? text : null;
    }

    /**
     * The header's bytes, the content of a JSON string, or the text of a number or Boolean. Null if
     * there is no such value.
     *
     * @param headers returns a header by its name, decoded as Latin-1
     * @param json valid JSON, or null
     */
    public byte @Nullable [] read(
            Function<String, @Nullable String> headers, byte @Nullable [] json) {
        if (finder == null) {
            String value = headers.apply(text.substring(HEADER.length()));
            return value == null ? null : value.getBytes(StandardCharsets.ISO_8859_1);
        }
        if (json == null) {
            return null;
        }
        int start = finder.find(json, 0, json.length);
        if (start == JsonPointer.NOT_FOUND || "{[n".indexOf(json[start]) >= 0) {
            return null;
        }
        int end = JsonScanner.endOfValue(json, start, json.length);
        return json[start] == '"'
                ? JsonText.contentOf(json, start, end)
                : Arrays.copyOfRange(json, start, end);
    }

    /** The JSON with null in place of the value at this pointer. */
    public byte[] without(byte[] json) {
        int start = finder == null ? JsonPointer.NOT_FOUND : finder.find(json, 0, json.length);
        if (start == JsonPointer.NOT_FOUND) {
            return json;
        }
        int end = JsonScanner.endOfValue(json, start, json.length);
        byte[] nothing = "null".getBytes(UTF_8);
        return ByteBuffer.allocate(json.length - (end - start) + nothing.length)
                .put(json, 0, start)
                .put(nothing)
                .put(json, end, json.length - end)
                .array();
    }

    /**
     * The elements of an array, copied one at a time; none if there is no array.
     *
     * @param pointer valid, or empty for the whole JSON
     */
    public static Stream<byte[]> elements(String pointer, byte[] json) {
        int start =
                pointer.isEmpty()
                        ? JsonScanner.skipSpace(json, 0, json.length)
                        : Objects.requireNonNull(JsonPointer.parse(pointer))
                                .finder()
                                .find(json, 0, json.length);
        if (start == JsonPointer.NOT_FOUND || json[start] != '[') {
            return Stream.empty();
        }
        return IntStream.iterate(
                        JsonScanner.skipSpace(json, start + 1, json.length),
                        at -> json[at] != ']',
                        at -> nextElement(json, at))
                .mapToObj(at ->
                        Arrays.copyOfRange(
                                json, at, JsonScanner.endOfValue(json, at, json.length)));
    }

    private static int nextElement(byte[] json, int start) {
        int after =
                JsonScanner.skipSpace(
                        json, JsonScanner.endOfValue(json, start, json.length), json.length);
        return json[after] == ',' ? JsonScanner.skipSpace(json, after + 1, json.length) : after;
    }

    @Override
    public String toString() {
        return text;
    }
}
