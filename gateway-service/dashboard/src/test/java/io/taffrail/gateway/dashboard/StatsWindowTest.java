package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.BrokerViews.RequestTimes;
import io.taffrail.protocol.wire.BrokerStats;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatsWindowTest {

    private static BrokerStats at(long uptimeMs, long produces, long totalUs) {
        return new BrokerStats(
                new BrokerStats.Jvm(uptimeMs, 10, 100, uptimeMs / 100, uptimeMs / 2, 30),
                List.of(
                        new BrokerStats.Requests("Produce", produces, totalUs, 9_000),
                        new BrokerStats.Requests("Metadata", 1, 5, 0)),
                List.of());
    }

    @Test
    void ratesAndMeansCoverOnlyTheLastMinute() {
        StatsWindow window = StatsWindow.of(null, at(1_000, 0, 0), 1_000);
        window = StatsWindow.of(window, at(50_000, 100, 9_000_000), 50_000);
        window = StatsWindow.of(window, at(69_000, 200, 9_100_000), 69_000);
        window = StatsWindow.of(window, at(70_000, 300, 9_400_000), 70_000);

        assertThat(window.requests()).containsExactly(new RequestTimes("Produce", 10, 2, 9));
        assertThat(window.latestMeanMs("Produce")).isEqualTo(3);
        assertThat(window.latestMeanMs("Metadata")).isNull();
        assertThat(window.jvm().cpuPercent()).isEqualTo(50);
        assertThat(window.jvm().gcPercent()).isEqualTo(1);
    }

    @Test
    void aRestartedBrokerHasNoRatesBeforeItsSecondSample() {
        StatsWindow before = StatsWindow.of(null, at(5_000, 100, 100), 5_000);

        for (long uptimeMs : List.of(4_000L, 6_000L)) {
            StatsWindow restarted = StatsWindow.of(before, at(uptimeMs, 1, 1), 20_000);
            assertThat(restarted.requests()).isNull();
            assertThat(restarted.jvm().cpuPercent()).isNull();
        }
    }
}
