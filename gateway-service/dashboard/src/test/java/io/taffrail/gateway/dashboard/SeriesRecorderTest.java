package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.GroupAdmin.Listed;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore;
import io.taffrail.kernel.runtime.Moment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SeriesRecorderTest {

    private final TimeSeriesStore store = new TimeSeriesStore();

    private void record(Listed... withoutStatus) {
        store.begin(1_000);
        new SeriesRecorder(store)
                .groups(
                        GroupSnapshot.of(
                                null,
                                List.of(withoutStatus),
                                Map.of(),
                                Map.of(),
                                Set.of(),
                                List.of(),
                                _ -> false,
                                new Moment(1_000, 0)));
        store.end();
    }

    @Test
    void aGroupWhoseCoordinatorDoesNotRespondLeavesAGapInTheHighestLag() {
        record(new Listed("billing", "Stable", "classic", "consumer"));

        assertThat(store.names()).isEmpty();
    }

    @Test
    void aClusterWithoutGroupsHasAKnownLag() {
        record();

        assertThat(store.names()).containsExactly("worst_lag_seconds");
    }
}
