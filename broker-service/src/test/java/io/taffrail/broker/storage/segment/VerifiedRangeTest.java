package io.taffrail.broker.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A segment that had 1,000 bytes on disk when it was opened. */
class VerifiedRangeTest {

    private final VerifiedRange proven = new VerifiedRange(1_000);

    @Test
    void verifiedBytesAreNotVerifiedAgain() {
        assertThat(proven.unprovenFrom(0, 500)).isZero();
        proven.add(0, 500);
        assertThat(proven.unprovenFrom(0, 500)).isEqualTo(500);
        assertThat(proven.unprovenFrom(100, 900)).isEqualTo(500);
        assertThat(proven.unprovenFrom(600, 900)).isEqualTo(600);
    }

    @Test
    void bytesWrittenSinceOpeningNeedNoVerification() {
        assertThat(proven.unprovenFrom(1_000, 1_400)).isEqualTo(1_400);
    }

    @Test
    void bytesWrittenAfterATruncationNeedNoVerification() {
        proven.add(0, 500);
        proven.cut(400);

        assertThat(proven.unprovenFrom(400, 900)).isEqualTo(900);
        assertThat(proven.unprovenFrom(0, 900)).isEqualTo(900);
    }

    @Test
    void aRangeReadBeforeATruncationAndReportedAfterItChangesNothing() {
        proven.cut(400);
        proven.add(0, 500);
        proven.add(500, 800);

        assertThat(proven.unprovenFrom(0, 900)).isEqualTo(900);
        assertThat(proven.unprovenFrom(450, 900)).isEqualTo(900);
    }

    @Test
    void aTruncationBelowTheVerifiedRangeClearsIt() {
        proven.add(500, 800);
        proven.cut(400);

        assertThat(proven.unprovenFrom(0, 400)).isZero();
    }
}
