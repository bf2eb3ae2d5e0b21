package io.taffrail.kernel.access;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The addresses that an ACL applies to: one address, a range in CIDR notation, or all. */
public final class HostRange {

    private static final String ALL = "*";

    private HostRange() {}

    public static boolean includes(String range, String host) {
        if (range.equals(ALL) || range.equals(host)) {
            return true;
        }
        byte[] address = bytes(host);
        int slash = range.indexOf('/');
        byte[] base = bytes(slash < 0 ? range : range.substring(0, slash));
        if (address == null || base == null || address.length != base.length) {
            return false;
        }
        int bits = slash < 0 ? base.length * Byte.SIZE : bits(range.substring(slash + 1));
        return bits >= 0 && bits <= base.length * Byte.SIZE && startWithSame(address, base, bits);
    }

    /**
     * Whether the range is valid in an ACL. Host names are not, because requests are matched by
     * address.
     */
    public static boolean isValid(String range) {
        if (range.equals(ALL)) {
            return true;
        }
        int slash = range.indexOf('/');
        byte[] base = bytes(slash < 0 ? range : range.substring(0, slash));
        int bits = slash < 0 ? 0 : bits(range.substring(slash + 1));
        return base != null && bits >= 0 && bits <= base.length * Byte.SIZE;
    }

    /** Whether the text is a single address, such as {@code 10.0.0.7}. */
    public static boolean isAddress(String text) {
        return bytes(text) != null;
    }

    /**
     * The addresses at which a decision can change: the first of a valid range, and the first after
     * it.
     */
    static List<String> boundaries(String range) {
        String[] parts = range.split("/", 2);
        byte[] base = bytes(parts[0]);
        if (base == null) {
            return List.of(range);
        }
        int free = parts.length == 1 ? 0 : base.length * Byte.SIZE - bits(parts[1]);
        BigInteger network = new BigInteger(1, base).shiftRight(free);
        return Stream.of(network, network.add(BigInteger.ONE))
                .map(each -> text(each.shiftLeft(free), base.length))
                .toList();
    }

    private static String text(BigInteger address, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = address.shiftRight((length - 1 - i) * Byte.SIZE).byteValue();
        }
        try {
            return InetAddress.getByAddress(bytes).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static boolean startWithSame(byte[] one, byte[] other, int bits) {
        for (int i = 0; i < bits; i++) {
            int mask = 0x80 >> (i % Byte.SIZE);
            if (((one[i / Byte.SIZE] ^ other[i / Byte.SIZE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Null if the text is not an address. */
    private static byte @Nullable [] bytes(String address) {
        try {
            return InetAddress.ofLiteral(address).getAddress();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static int bits(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
