package io.taffrail.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000, 7d",
        "retention.ms, 1h30m, 5400000, 90m",
        "retention.ms, -1, -1, unlimited",
        "segment.ms, 1500, 1500, 1500",
        "retention.bytes, 10GB, 10000000000, 10GB",
        "segment.bytes, 1GiB, 1073741824, 1GiB",
        "producer_byte_rate, 1.5mb, 1500000, 1500KB",
        "producer_byte_rate, 1e6, 1e6, 1e6",
        "topic.prefix, 7d, 7d, 7d"
    })
    void aSettingInMillisecondsOrBytesAcceptsAUnit(
            String name, String given, String sent, String shown) {
        assertThat(Units.settings(Map.of(name, given))).containsEntry(name, sent);
        assertThat(Units.readable(name, sent)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 10GB",
        "retention.ms, 1M",
        "retention.bytes, 7d",
        "retention.bytes, 99999999TB"
    })
    void anotherUnitIsRejected(String name, String value) {
        assertThatThrownBy(() -> Units.settings(Map.of(name, value)))
                .hasMessageContainingAll(name, value, "Use a number with a unit");
    }
}
