package io.taffrail.protocol.security;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HexFormat;

/** Encodes ASN.1 values (DER), for which the JDK has no public API. */
final class Der {

    static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    /** In the first byte of a length, it marks the number of bytes that hold the length. */
    private static final int LONG_FORM = 0x80;

    private Der() {}

    static byte[] ofHex(String encoded) {
        return HexFormat.of().parseHex(encoded);
    }

    static byte[] sequence(byte[]... fields) {
        return value(SEQUENCE, fields);
    }

    static byte[] value(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            int count = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), 8);
            out.write(LONG_FORM | count);
            for (int i = count - 1; i >= 0; i--) {
                out.write(length >> (8 * i));
            }
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
