package io.taffrail.bench.regression;

import java.util.Arrays;
import java.util.List;

/**
 * The result of rounds that ran in pairs, one on each build. A pair shares the state of the
 * machine, so the spread of the pairs' ratios is the noise.
 *
 * @param speed the geometric mean of the ratios; below 1 if this build is worse
 * @param noise the factor by which the speed can differ from 1 for equal builds
 */
record Comparison(double speed, double noise) {
    static final int PAIRS_MIN = 8;
    private static final double STANDARD_ERRORS = 3;

    /** Two JVMs compile the same code differently, which no number of rounds evens out. */
    private static final double NOISE_MIN = 1.05;

    enum Result {
        PASSED,
        SLOWER,
        INCONCLUSIVE
    }

    static Comparison of(List<Double> ratios) {
        if (ratios.size() < PAIRS_MIN
                || !ratios.stream().allMatch(each -> each > 0 && Double.isFinite(each))) {
            throw new IllegalArgumentException(
                    "a comparison needs %d positive ratios, but has %s"
                            .formatted(PAIRS_MIN, ratios));
        }
        double[] logs = ratios.stream().mapToDouble(Math::log).toArray();
        double mean = Arrays.stream(logs).sum() / logs.length;
        double variance =
                Arrays.stream(logs).map(each -> Math.pow(each - mean, 2)).sum() / (logs.length - 1);
        double error = Math.sqrt(variance / logs.length);
        return new Comparison(
                Math.exp(mean), Math.max(NOISE_MIN, Math.exp(STANDARD_ERRORS * error)));
    }

    /**
     * @param provenSpeed a load passes only if its noise cannot hide a speed below this
     */
    Result result(double provenSpeed) {
        if (speed * noise < 1) {
            return Result.SLOWER;
        }
        return speed / noise < provenSpeed ? Result.INCONCLUSIVE : Result.PASSED;
    }
}
