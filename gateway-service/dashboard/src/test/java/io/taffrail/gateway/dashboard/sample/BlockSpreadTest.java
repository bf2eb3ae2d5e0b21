package io.taffrail.gateway.dashboard.sample;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BlockSpreadTest {

    @Test
    void aSteadyRateIsNotChartedAsOneBurstForEachBlock() {
        // Ten records in each interval from the third on, in blocks of 30 up to offset 90.
        long[] borders = {0, 0, 0, 0, 0, 30, 30, 30, 60, 60, 60, 90, 100, 110};

        assertThat(BlockSpread.counts(borders, offset -> offset < 90))
                .containsExactly(0, 0, 10, 10, 10, 10, 10, 10, 10, 10, 10, 10, 10);
    }

    @Test
    void localRecordsAndALoneBlockStayWhereTheyAre() {
        long[] borders = {0, 0, 7, 7, 7, 9};

        assertThat(BlockSpread.counts(borders, _ -> false)).containsExactly(0, 7, 0, 0, 2);
        assertThat(BlockSpread.counts(new long[] {0, 0, 7, 7}, _ -> true)).containsExactly(0, 7, 0);
    }
}
