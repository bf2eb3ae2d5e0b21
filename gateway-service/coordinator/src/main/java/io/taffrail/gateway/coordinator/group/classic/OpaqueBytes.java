package io.taffrail.gateway.coordinator.group.classic;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * Bytes that members exchange through the coordinator: protocol metadata or an assignment. The
 * coordinator compares and stores them, and parses only the topics of a consumer's subscription.
 * The array must not be modified after it is passed in.
 */
public record OpaqueBytes(byte[] bytes) {

    public static final OpaqueBytes EMPTY = new OpaqueBytes(new byte[0]);

    @Override
    public boolean equals(Object other) {
        return other instanceof OpaqueBytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
