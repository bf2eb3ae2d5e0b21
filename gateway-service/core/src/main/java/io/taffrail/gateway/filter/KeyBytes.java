package io.taffrail.gateway.filter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The bytes that clients write for a key, which depend on their serializer. */
public final class KeyBytes {

    private KeyBytes() {}

    /** As text; a whole number also as Kafka's serializers of int and long write it. */
    public static List<byte[]> of(String key) {
        List<byte[]> all = new ArrayList<>();
        all.add(key.getBytes(StandardCharsets.UTF_8));
        if (isLong(key)) {
            long number = Long.parseLong(key);
            all.add(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
            if (number == (int) number) {
                all.add(ByteBuffer.allocate(Integer.BYTES).putInt((int) number).array());
            }
        }
        return all;
    }

    private static boolean isLong(String key) {
        try {
            return Long.toString(Long.parseLong(key)).equals(key);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
