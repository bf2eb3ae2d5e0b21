package io.taffrail.gateway.filter;

import io.taffrail.gateway.json.DataFormat;
import io.taffrail.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The bytes that clients write for a key, which depend on their serializer. */
public final class KeyBytes {

    private KeyBytes() {}

    /** The key as text and, if it is an integer, as written by Kafka's int and long serializers. */
    public static List<byte[]> of(String key) {
        List<byte[]> all = new ArrayList<>(numbers(key));
        all.addFirst(key.getBytes(StandardCharsets.UTF_8));
        return all;
    }

    /** An integer key as a long and, if it is in range, as an int. Empty for other keys. */
    public static List<byte[]> numbers(String key) {
        return isLong(key)
                ? Stream.of(DataFormat.LONG, DataFormat.INT)
                        .map(format -> format.serialize(key))
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    /** Whether the bytes are UTF-8 without control characters other than tabs and line breaks. */
    public static boolean isText(byte[] key) {
        for (byte each : key) {
            if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') {
                return false;
            }
        }
        return Utf8.isValid(key, 0, key.length);
    }

    private static boolean isLong(String key) {
        try {
            return Long.toString(Long.parseLong(key)).equals(key);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
