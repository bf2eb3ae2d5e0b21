package io.taffrail.gateway.coordinator.group.embedded;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of subscriptions and assignments. Clients wrote the bytes, so every length is
 * checked against the remaining bytes.
 */
final class ConsumerProtocolReader {

    private final ByteBuffer bytes;

    ConsumerProtocolReader(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    interface Reading<T> {
        T read(ConsumerProtocolReader bytes) throws MalformedConsumerProtocolException;
    }

    static <T> T read(byte[] bytes, String what, Reading<T> reading)
            throws MalformedConsumerProtocolException {
        try {
            return reading.read(new ConsumerProtocolReader(bytes));
        } catch (BufferUnderflowException e) {
            throw new MalformedConsumerProtocolException(
                    "%d bytes are too few for %s".formatted(bytes.length, what));
        }
    }

    short version() throws MalformedConsumerProtocolException {
        short version = bytes.getShort();
        if (version < 0) {
            throw new MalformedConsumerProtocolException("version " + version + " is negative");
        }
        return version;
    }

    int int32() {
        return bytes.getInt();
    }

    String string() throws MalformedConsumerProtocolException {
        String string = nullableString();
        if (string == null) {
            throw new MalformedConsumerProtocolException("a name is missing");
        }
        return string;
    }

    @Nullable String nullableString() {
        short length = bytes.getShort();
        return length < 0 ? null : new String(take(length), StandardCharsets.UTF_8);
    }

    byte @Nullable [] nullableBytes() {
        int length = bytes.getInt();
        return length < 0 ? null : take(length);
    }

    private byte[] take(int length) {
        if (length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    List<String> strings() throws MalformedConsumerProtocolException {
        int count = bytes.getInt();
        List<String> strings = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            strings.add(string());
        }
        return strings;
    }

    /** Ordered by topic. */
    Map<String, List<Integer>> partitions() throws MalformedConsumerProtocolException {
        int count = bytes.getInt();
        Map<String, List<Integer>> topics = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            List<Integer> numbers = topics.computeIfAbsent(string(), _ -> new ArrayList<>());
            int size = bytes.getInt();
            for (int j = 0; j < size; j++) {
                numbers.add(bytes.getInt());
            }
        }
        return topics;
    }
}
