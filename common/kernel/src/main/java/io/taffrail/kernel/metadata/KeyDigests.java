package io.taffrail.kernel.metadata;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of record keys that does not contain them, because a key can be personal data. Each is
 * represented by the first 16 bytes of its SHA-256. Immutable.
 */
public final class KeyDigests {

    private static final int BYTES = 16;

    /** In ascending order. */
    private final byte[] digests;

    private KeyDigests(byte[] digests) {
        this.digests = digests;
    }

    /**
     * @param keys as they are stored in records
     */
    public static KeyDigests of(Collection<byte[]> keys) {
        MessageDigest hasher = newHasher();
        return sorted(keys.stream().map(key -> Arrays.copyOf(hasher.digest(key), BYTES)));
    }

    public static KeyDigests union(List<KeyDigests> sets) {
        return sets.size() == 1
                ? sets.getFirst()
                : sorted(sets.stream().flatMap(KeyDigests::stream));
    }

    private Stream<byte[]> stream() {
        return IntStream.range(0, size())
                .mapToObj(i -> Arrays.copyOfRange(digests, i * BYTES, (i + 1) * BYTES));
    }

    private static KeyDigests sorted(Stream<byte[]> digests) {
        var distinct = new TreeSet<byte[]>(Arrays::compareUnsigned);
        digests.forEach(distinct::add);
        ByteBuffer all = ByteBuffer.allocate(distinct.size() * BYTES);
        distinct.forEach(all::put);
        return new KeyDigests(all.array());
    }

    /** Computes the argument of {@link #contains}. */
    public static MessageDigest newHasher() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public int size() {
        return digests.length / BYTES;
    }

    public boolean contains(byte[] digest) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int at = middle * BYTES;
            int order = Arrays.compareUnsigned(digests, at, at + BYTES, digest, 0, BYTES);
            if (order == 0) {
                return true;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return false;
    }

    public void write(FieldWriter out) {
        out.bytes(digests);
    }

    public static KeyDigests read(FieldReader in) {
        byte[] digests = in.bytes();
        if (digests.length % BYTES != 0) {
            throw new UnreadableMetadata(
                    "%d bytes are not a list of key digests".formatted(digests.length));
        }
        return new KeyDigests(digests);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyDigests set && Arrays.equals(digests, set.digests);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(digests);
    }

    @Override
    public String toString() {
        return size() + " keys";
    }
}
