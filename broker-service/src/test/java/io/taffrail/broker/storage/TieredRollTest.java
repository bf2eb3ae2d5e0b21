package io.taffrail.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TieredRollTest {

    @ParameterizedTest
    @CsvSource({
        "100000000, false, 100000000",
        "0, false, 16777216",
        "900000000, false, 500000000",
        "-1, false, 500000000",
        "100000000, true, 500000000"
    })
    void aSegmentClosesAtTheLocalLimitUnlessUploadsArePaused(
            long localBytes, boolean isPaused, long expected) {
        LogConfig local =
                LogConfig.DEFAULT.toBuilder()
                        .segmentBytes(500_000_000)
                        .retentionBytes(localBytes)
                        .build();

        assertThat(local.rollBytes()).isEqualTo(500_000_000);
        assertThat(
                        local.toBuilder()
                                .tier(new TierSettings(isPaused, -1, -1, 0, 0))
                                .build()
                                .rollBytes())
                .isEqualTo(expected);
    }
}
