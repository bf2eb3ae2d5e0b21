package io.taffrail.broker.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A segment that had 1,000 bytes on disk when it was opened. */
class VerifiedRangeTest {

    private final VerifiedRange proven = new VerifiedRange(1_000);

    @Test
    void verifiedBytesAreNotVerifiedAgain() {
        assertThat(proven.unverifiedFrom(0, 500)).isZero();
        proven.add(0, 500);
        assertThat(proven.unverifiedFrom(0, 500)).isEqualTo(500);
        assertThat(proven.unverifiedFrom(100, 900)).isEqualTo(500);
        assertThat(proven.unverifiedFrom(600, 900)).isEqualTo(600);
    }

    @Test
    void bytesWrittenSinceOpeningNeedNoVerification() {
        assertThat(proven.unverifiedFrom(1_000, 1_400)).isEqualTo(1_400);
    }

    @Test
    void bytesWrittenAfterATruncationNeedNoVerification() {
        proven.add(0, 500);
        proven.truncate(400);

        assertThat(proven.unverifiedFrom(400, 900)).isEqualTo(900);
        assertThat(proven.unverifiedFrom(0, 900)).isEqualTo(900);
    }

    @Test
    void aRangeReadBeforeATruncationAndReportedAfterItChangesNothing() {
        proven.truncate(400);
        proven.add(0, 500);
        proven.add(500, 800);

        assertThat(proven.unverifiedFrom(0, 900)).isEqualTo(900);
        assertThat(proven.unverifiedFrom(450, 900)).isEqualTo(900);
    }

    @Test
    void aTruncationBelowTheVerifiedRangeClearsIt() {
        proven.add(500, 800);
        proven.truncate(400);

        assertThat(proven.unverifiedFrom(0, 400)).isZero();
    }

    @Test
    void twoReadersKeepTheirRangesUntilTheyMeet() {
        proven.add(0, 200);
        proven.add(600, 800);
        assertThat(proven.unverifiedFrom(100, 900)).isEqualTo(200);
        assertThat(proven.unverifiedFrom(600, 900)).isEqualTo(800);
        proven.add(200, 600);
        assertThat(proven.unverifiedFrom(100, 900)).isEqualTo(800);
    }
}
