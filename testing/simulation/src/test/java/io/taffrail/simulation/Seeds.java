package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Runs a simulation for a range of seeds. {@code -Dseeds.percent} selects a fraction of the range.
 */
public final class Seeds {

    private static final int PERCENT = Integer.getInteger("seeds.percent", 100);
    private static final Duration EXPLORATION =
            Duration.ofSeconds(Long.getLong("explore.seconds", 60));
    private static final long FIRST_SEED_MAX = 1_000_000_000;

    @FunctionalInterface
    public interface Simulation<T> {
        T run(long seed) throws Exception;
    }

    private Seeds() {}

    /**
     * @param replay the test that runs the single seed in {@code -Dseed}, as {@code Class#method}
     * @return the result of each seed
     */
    public static <T> List<T> run(String replay, long first, int count, Simulation<T> simulation) {
        List<T> results = new ArrayList<>();
        for (long seed = first; seed < first + Math.ceilDiv((long) count * PERCENT, 100); seed++) {
            results.add(runOne(replay, seed, simulation));
        }
        return results;
    }

    /**
     * Runs consecutive seeds for {@code -Dexplore.seconds}, from {@code -Dseed} or else from a new
     * one. The simulation's checkers decide: only fixed seeds are certain to reach a rare path.
     */
    public static void explore(String replay, Simulation<?> simulation) {
        long first = Long.getLong("seed", new Random().nextLong(FIRST_SEED_MAX));
        String name = replay.substring(0, replay.indexOf('#'));
        System.out.printf("%s explores from seed %d%n", name, first);
        long endNs = System.nanoTime() + EXPLORATION.toNanos();
        long seed = first;
        do {
            runOne(replay, seed++, simulation);
        } while (System.nanoTime() - endNs < 0);
        System.out.printf("%s passed %d seeds%n", name, seed - first);
    }

    private static <T> T runOne(String replay, long seed, Simulation<T> simulation) {
        try {
            return simulation.run(seed);
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(
                    "seed %d: %s%n  replay: ./test testing/simulation '-Dtest=%s' -Dseed=%d"
                            .formatted(seed, failure, replay, seed),
                    failure);
        }
    }

    /** A fraction of the seeds does not reach the rare paths. */
    public static boolean areAllRun() {
        return PERCENT >= 100;
    }

    public static <P> void assertCovered(List<Map<P, Integer>> runs, P[] paths) {
        var taken = runs.stream().flatMap(run -> run.keySet().stream()).collect(Collectors.toSet());
        assertThat(taken).isNotEmpty();
        if (areAllRun()) {
            assertThat(taken).containsOnly(paths);
        }
    }
}
