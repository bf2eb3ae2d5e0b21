package io.taffrail.faults;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One repetition of a fault within a load.
 *
 * @param number counts the fault's repetitions from 1, over all loads
 * @param seed the seed of the round's random choices
 * @param roles the nodes that had each role
 * @param fromNs the {@link System#nanoTime} at which the fault began; {@code toNs} is when the
 *     cluster had been healthy for a while
 */
record Round(int number, long seed, String roles, long fromNs, long toNs) {

    /**
     * Splits the repetitions among loads: the maximum for each load, and the remainder for the
     * last.
     */
    static List<Integer> distribute(int runs, int perLoad) {
        int loads = (runs + perLoad - 1) / perLoad;
        return IntStream.range(0, loads)
                .mapToObj(load -> Math.min(perLoad, runs - load * perLoad))
                .toList();
    }

    /**
     * The round in progress at the given time, or empty before the first round and between rounds.
     */
    static Optional<Round> at(List<Round> rounds, long atNs) {
        return rounds.stream().filter(each -> each.fromNs <= atNs && atNs < each.toNs).findFirst();
    }

    @Override
    public String toString() {
        return "round %d (seed %d: %s)".formatted(number, seed, roles);
    }
}
