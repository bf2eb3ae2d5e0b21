package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs a simulation for a range of seeds. {@code -Dseeds.percent} selects a fraction of the range.
 */
public final class Seeds {

    private static final int PERCENT = Integer.getInteger("seeds.percent", 100);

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
            try {
                results.add(simulation.run(seed));
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(
                        "seed %d: %s%n  replay: mvn -Pquick -pl simulation -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=%s -Dseed=%d"
                                .formatted(seed, failure, replay, seed),
                        failure);
            }
        }
        return results;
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
