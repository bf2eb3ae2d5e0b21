package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.wire.DiskActivitiesResponse;
import io.taffrail.protocol.wire.DiskActivitiesResponse.Activity;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskSampleTest {
    private final DiskSample first = DiskSample.of(null, at(1_000, 10));

    private static DiskActivitiesResponse at(long stopwatchMs, long reads) {
        return new DiskActivitiesResponse(
                stopwatchMs,
                List.of(
                        new Activity("read", reads, 1_000 * reads, 3_000 * reads),
                        new Activity("upload", 0, 0, 0)),
                2);
    }

    @Test
    void ratesComeFromTwoPolls() {
        assertThat(first.rates()).isEmpty();
        assertThat(DiskSample.of(first, at(3_000, 14)).rates())
                .containsExactly(new DiskSample.Rate("read", 2_000, 3.0));
        assertThat(DiskSample.of(first, at(3_000, 10)).rates())
                .containsExactly(new DiskSample.Rate("read", 0, null));
    }

    @Test
    void aRestartLeavesAGap() {
        assertThat(DiskSample.of(first, at(3_000, 2)).rates()).isEmpty();
    }
}
