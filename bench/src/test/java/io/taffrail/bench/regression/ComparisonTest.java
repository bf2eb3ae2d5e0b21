package io.taffrail.bench.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private final Random random = new Random(1);

    @Test
    void noiseThatCouldHideALargeLossIsNotAPass() {
        assertThat(new Comparison(0.89, 1.13).result(0.85))
                .isEqualTo(Comparison.Result.INCONCLUSIVE);
        assertThat(new Comparison(2, 2).result(0.85)).isEqualTo(Comparison.Result.PASSED);
    }

    @Test
    void equalBuildsPassOnANoisyMachine() {
        assertThat(lossesIn1000Runs(1, 0.2)).isLessThan(10);
    }

    @Test
    void aLossOfAQuarterIsFoundOnANoisyMachine() {
        assertThat(lossesIn1000Runs(0.75, 0.2)).isGreaterThan(990);
    }

    @Test
    void aLossOfATenthIsFoundOnAQuietMachine() {
        assertThat(lossesIn1000Runs(0.9, 0.07)).isGreaterThan(990);
    }

    @Test
    void aRoundWithoutAFigureIsNotAPass() {
        assertThatThrownBy(() -> Comparison.of(Collections.nCopies(8, 0.0)))
                .hasMessageContaining("positive");
    }

    private long lossesIn1000Runs(double speed, double spread) {
        return Stream.generate(() ->
                        Stream.generate(() -> speed * Math.exp(spread * random.nextGaussian()))
                                .limit(24)
                                .toList())
                .limit(1000)
                .map(Comparison::of)
                .filter(each -> each.result(0.85) == Comparison.Result.SLOWER)
                .count();
    }
}
