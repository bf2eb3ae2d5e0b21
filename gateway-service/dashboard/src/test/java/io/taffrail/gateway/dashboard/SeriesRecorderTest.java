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

    private void record(boolean areAllOnline, Listed... withoutStatus) {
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
                                new Moment(1_000, 0)),
                        areAllOnline);
        store.end();
    }

    @Test
    void aGroupWhoseCoordinatorDoesNotRespondLeavesAGapInTheHighestLag() {
        record(true, new Listed("billing", "Stable", "classic", "consumer"));

        assertThat(store.names()).isEmpty();
    }

    @Test
    void anOfflinePartitionLeavesAGapToo() {
        record(false);

        assertThat(store.names()).isEmpty();
    }

    @Test
    void aClusterWithoutGroupsHasAKnownLag() {
        record(true);
        assertThat(store.names()).containsExactly("worst_lag_seconds");
    }
}
