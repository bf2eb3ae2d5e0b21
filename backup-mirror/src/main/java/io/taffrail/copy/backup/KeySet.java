package io.taffrail.copy.backup;

import io.taffrail.copy.run.Run;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A set of keys in bounded memory. Beyond 50,000 keys it becomes a Bloom filter, which wrongly
 * contains one key in ten million when it has five million. Another salt errs for other keys.
 * Thread-safe.
 */
final class KeySet {

    private static final int EXACT_KEYS_MAX = 50_000;
    private static final int BITS = 1 << 28;
    private static final int BITS_PER_KEY = 8;

    private final long salt;
    private final Set<String> exact = new HashSet<>();
    private final BitSet bits = new BitSet(0);

    KeySet(Run run) {
        salt = ByteBuffer.wrap(run.randomBytes(Long.BYTES)).getLong();
    }

    synchronized void add(String key) {
        if (exact.size() < EXACT_KEYS_MAX) {
            exact.add(key);
            return;
        }
        // Allocates the whole filter at once, instead of doubling it.
        bits.set(BITS - 1);
        var positions = positionsOf(key);
        for (int i = 0; i < BITS_PER_KEY; i++) {
            bits.set(positions.nextInt(BITS));
        }
    }

    synchronized boolean mayContain(String key) {
        if (exact.contains(key)) {
            return true;
        }
        var positions = positionsOf(key);
        for (int i = 0; i < BITS_PER_KEY; i++) {
            if (!bits.get(positions.nextInt(BITS))) {
                return false;
            }
        }
        return true;
    }

    private SplittableRandom positionsOf(String key) {
        long hash = salt;
        for (int i = 0; i < key.length(); i++) {
            hash = Long.rotateLeft((hash ^ key.charAt(i)) * 0x9e3779b97f4a7c15L, 29);
        }
        return new SplittableRandom(hash);
    }
}
