package io.taffrail.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrintedTimesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-06-01 10:00:00+00:00",
                "2027-06-01 10:00:00+00",
                "2027-06-01T12:00:00+0200",
                "2027-06-01 09:59:59.999871+00:00",
                "2027-06-01 15:30:00+05:30",
                "2027-06-01 10:00:00 +0000 UTC",
                "2027-06-01 12:00:00 +0200 CEST m=+600.000012",
                "2027-06-01 07:00:00 -0300 -03",
                "2027-06-01T12:00+02:00[Europe/Paris]",
                "2027-06-01T10:00Z[UTC]",
                "Tue Jun 01 10:00:00 UTC 2027",
                "Tue, 01 Jun 2027 10:00:00 GMT",
                "Tue Jun 01 2027 12:00:00 GMT+0200 (Central European Summer Time)"
            })
    void aTimeWithAZoneIsAccepted(String text) {
        assertThat(PrintedTimes.instant(text)).isEqualTo("2027-06-01T10:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-06-01 10:00:00",
                "2027-06-01",
                "Tue Jun 01 10:00:00 CST 2027",
                "2027-02-30 10:00:00+00",
                "Mon, 01 Jun 2027 10:00:00 GMT",
                ""
            })
    void anAmbiguousOrImpossibleTimeIsNot(String text) {
        assertThat(PrintedTimes.instant(text)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2592000000ms | 2592000000",
                "600.0s | 600000",
                "9m59.999871s | 600000",
                "1.5µs | 1",
                "0:10:00 | 600000",
                "1 day, 0:00:01.500000 | 86401500",
                "2 days 01:00:00 | 176400000",
                "30 days | 2592000000",
                "PT10M | 600000"
            })
    void aDurationIsAccepted(String text, long ms) {
        assertThat(Times.durationMs(text)).isEqualTo(ms);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "600", "10:00", "1 mon", "-1 day, 23:00:00", "9999999999999999999w"})
    void anAmbiguousDurationIsNot(String text) {
        assertThatThrownBy(() -> Times.durationMs(text)).hasMessageContaining("is not a duration");
    }
}
