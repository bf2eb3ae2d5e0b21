package io.taffrail.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EpochComparisonTest {

    @Test
    void aRequestWithoutAnEpochCountsAsCurrent() {
        assertThat(EpochComparison.of(4, -1)).isEqualTo(EpochComparison.CURRENT);
        assertThat(EpochComparison.of(4, 4)).isEqualTo(EpochComparison.CURRENT);
    }

    @Test
    void anEarlierEpochIsFencedAndALaterOneUnknown() {
        assertThat(EpochComparison.of(4, 3)).isEqualTo(EpochComparison.FENCED);
        assertThat(EpochComparison.of(4, 5)).isEqualTo(EpochComparison.UNKNOWN);
    }

    @Test
    void aBrokerWithoutAnEpochIsNotServing() {
        assertThat(EpochComparison.of(-1, -1)).isEqualTo(EpochComparison.NOT_SERVING);
        assertThat(EpochComparison.of(-1, 0)).isEqualTo(EpochComparison.NOT_SERVING);
    }
}
