package io.taffrail.protocol.wire;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Estimates the work of adding keys to Kafka's {@code ImplicitLinkedHashCollection}. That table
 * probes linearly, and grows by removing each element and moving the rest of its run. Equal or
 * close hash codes therefore take cubic time, in a call that cannot be interrupted.
 */
final class ProbeBudget {

    /** Generated readers allocate for at most this many elements. */
    private static final int READER_ELEMENTS_MAX = 1_000;

    private static final int CAPACITY_MIN = 5;

    /** Different names share a hash code too, but this many do not by accident. */
    static final int EQUAL_HASHES_MAX = 16;

    /** For all lists with more equal keys than that: about a third of a second. */
    private static final long REPEATING_PROBES_MAX = 30_000_000;

    /** Numbered names have close hash codes, and are valid. They may take a few seconds. */
    private static final long PROBES_MAX = 1_000_000_000;

    private long remaining = PROBES_MAX;
    private long repeatingProbes;

    /**
     * Whether the budget covers reading the keys, and adding them to an empty response.
     *
     * @param hashes has the declared length of the list, of which {@code count} keys were read
     * @param repetitions how many of those equal an earlier one
     */
    boolean trySpend(int[] hashes, int count, int repetitions) {
        long before = remaining;
        spend(hashes, count, 2 * Math.min(hashes.length, READER_ELEMENTS_MAX) + 1);
        spend(hashes, count, CAPACITY_MIN);
        if (repetitions > EQUAL_HASHES_MAX || haveManyEqual(hashes, count)) {
            repeatingProbes += before - remaining;
        }
        return remaining >= 0 && repeatingProbes <= REPEATING_PROBES_MAX;
    }

    private static boolean haveManyEqual(int[] hashes, int count) {
        int[] sorted = Arrays.stream(hashes, 0, count).sorted().toArray();
        return IntStream.range(EQUAL_HASHES_MAX, count)
                .anyMatch(i -> sorted[i] == sorted[i - EQUAL_HASHES_MAX]);
    }

    private void spend(int[] hashes, int count, int firstCapacity) {
        boolean grows = true;
        for (int capacity = firstCapacity; grows && remaining >= 0; capacity = 2 * capacity + 1) {
            grows = count >= capacity / 2;
            fill(hashes, Math.min(count, capacity / 2), capacity, grows);
        }
    }

    /** A run that would wrap around continues beyond the capacity instead. */
    private void fill(int[] hashes, int count, int capacity, boolean grows) {
        var used = new BitSet(capacity);
        int[] probes = new int[capacity + count];
        for (int i = 0; i < count && remaining >= 0; i++) {
            int home = (hashes[i] & Integer.MAX_VALUE) % capacity;
            int slot = used.nextClearBit(home);
            used.set(slot);
            probes[slot] = slot - home + 1;
            remaining -= probes[slot];
        }
        // The removal of each earlier element of its run repeats half of an element's probes.
        long earlier = 0;
        for (int slot = 0; grows && slot < probes.length; slot++) {
            remaining -= earlier * (probes[slot] + 1) / 2;
            earlier = probes[slot] == 0 ? 0 : earlier + 1;
        }
    }
}
