package io.taffrail.gateway.dashboard.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.series.TimeSeriesStore.SeriesView;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeSeriesStoreTest {

    private static final List<String> IN = List.of("in");

    private final TimeSeriesStore store = new TimeSeriesStore();

    @Test
    void pointsContinueAfterTheClockIsSetBack() {
        for (int s = 100; s < 110; s++) {
            second(s, 1);
        }
        second(102, 2);
        second(103, 3);
        assertThat(points(Resolution.FINE)).containsExactly(1.0, 1.0, 2.0);
        second(50, 4);
        second(51, 5);
        assertThat(points(Resolution.FINE)).containsExactly(4.0);
        assertThat(store.endMs(Resolution.FINE)).isEqualTo(51_000);
    }

    @Test
    void aStepHasAPointWhenItIsOver() {
        second(100, 5);
        assertThat(points(Resolution.FINE)).containsExactly((Double) null);
        second(101, 7);
        SeriesView view = store.whole(Resolution.FINE, IN);
        assertThat(view.endMs()).isEqualTo(101_000);
        assertThat(view.stepMs()).isEqualTo(1_000);
        assertThat(view.series().get("in")).containsExactly(5.0);
    }

    @Test
    void aPointIsReadableWhenAllValuesOfItsTimeAreAdded() {
        second(100, 5);
        store.begin(101_000);
        store.putMean("in", 7);
        assertThat(store.endMs(Resolution.FINE)).isEqualTo(100_000);
        store.end();
        assertThat(store.endMs(Resolution.FINE)).isEqualTo(101_000);
    }

    @Test
    void aCoarserPointIsTheMeanOrTheMaximumOfItsStep() {
        for (int s = 100; s <= 110; s++) {
            store.begin(s * 1_000L);
            store.putMean("in", s - 100);
            store.putPeak("lag", s == 104 ? 42 : 0);
            store.end();
        }
        SeriesView view = store.whole(Resolution.MIDDLE, List.of("in", "lag"));
        assertThat(view.endMs()).isEqualTo(110_000);
        assertThat(view.series().get("in")).containsExactly(4.5);
        assertThat(view.series().get("lag")).containsExactly(42.0);
    }

    @Test
    void oneSkippedSecondIsFilledAndALongerPauseIsNot() {
        second(100, 1);
        second(102, 2);
        second(107, 3);
        second(108, 4);
        assertThat(points(Resolution.FINE))
                .containsExactly(1.0, 2.0, 2.0, null, null, null, null, 3.0);
    }

    @Test
    void theOldestPointsAreDropped() {
        for (int s = 0; s <= 2_000; s++) {
            second(s, s);
        }
        List<Double> points = points(Resolution.FINE);
        assertThat(points).hasSize(900);
        assertThat(points.getFirst()).isEqualTo(1_100);
        assertThat(points.getLast()).isEqualTo(1_999);
        assertThat(points(Resolution.MIDDLE)).hasSize(200).startsWith(4.5, 14.5);
    }

    @Test
    void allSeriesOfAResponseHaveTheSameLength() {
        second(100, 1);
        store.begin(101_000);
        store.putMean("in", 1);
        store.putMean("young", 9);
        store.end();
        second(102, 1);
        SeriesView view = store.whole(Resolution.FINE, List.of("in", "young", "unknown"));
        assertThat(view.series().get("in")).containsExactly(1.0, 1.0);
        assertThat(view.series().get("young")).isEqualTo(Arrays.asList(null, 9.0));
        assertThat(view.series().get("unknown")).containsExactly(null, null);
    }

    @Test
    void aSubscriberGetsTheNewPoints() {
        second(100, 1);
        second(101, 2);
        long seen = store.endMs(Resolution.FINE);
        second(102, 3);
        second(103, 4);
        SeriesView more = store.since(Resolution.FINE, IN, seen);
        assertThat(more.series().get("in")).containsExactly(2.0, 3.0);
        assertThat(more.endMs()).isEqualTo(103_000);
    }

    @Test
    void idleSeriesAreReplacedAtTheLimit() {
        store.begin(1_000);
        store.offer("topic/idle", 0, false, false);
        for (int i = 0; i < TimeSeriesStore.SERIES_MAX; i++) {
            store.offer("topic/" + i, 1, true, false);
        }
        store.end();
        store.begin(30_000);
        store.offer("topic/refused", 1, true, false);
        for (int i = 1; i < TimeSeriesStore.SERIES_MAX; i++) {
            store.offer("topic/" + i, 1, true, false);
        }
        store.begin(80_000);
        store.offer("topic/late", 1, true, false);
        assertThat(store.names())
                .hasSize(TimeSeriesStore.SERIES_MAX)
                .contains("topic/late", "topic/1")
                .doesNotContain("topic/idle", "topic/refused", "topic/0");
    }

    private void second(long second, double value) {
        store.begin(second * 1_000);
        store.putMean("in", value);
        store.end();
    }

    private List<Double> points(Resolution resolution) {
        return store.whole(resolution, IN).series().get("in");
    }
}
