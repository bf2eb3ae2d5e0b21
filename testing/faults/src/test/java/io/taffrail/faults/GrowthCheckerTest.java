package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.GrowthChecker.Kind;
import io.taffrail.faults.GrowthChecker.Measure;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrowthCheckerTest {

    private static final Measure LISTENERS = new Measure("node-1", Kind.OBJECTS, "Listener");
    private static final Measure THREADS = new Measure("node-1", Kind.COUNT, "threads");

    @Test
    void steadyGrowthIsReportedWithItsValues() {
        CheckResult result = check(LISTENERS, LongStream.of(10, 20, 30, 40, 50, 60, 70));

        assertThat(result.count(Violation.GROWING)).isEqualTo(1);
        assertThat(result.findings().getFirst().what())
                .isEqualTo("Listener of node-1, by week: [10, 20, 30, 40, 50, 60, 70]");
    }

    @Test
    void growthIsFoundBeneathLargerFluctuations() {
        var values = LongStream.range(0, 40).map(week -> 2 * week + (week % 3) * 100);

        assertThat(check(THREADS, values).count(Violation.GROWING)).isEqualTo(1);
    }

    @Test
    void aCacheThatFillsUpLevelsOff() {
        assertThat(check(LISTENERS, LongStream.of(10, 20, 30, 40, 50, 50, 50)).isClean()).isTrue();
        var values = LongStream.range(0, 40).map(week -> Math.min(100 * week, 1_000));
        assertThat(check(LISTENERS, values).isClean()).isTrue();
    }

    @Test
    void aCacheThatFillsUpLateLevelsOff() {
        var values = LongStream.of(0, 0, 296, 513, 743, 826, 923, 1024, 1024, 1024);

        assertThat(check(LISTENERS, values).isClean()).isTrue();
    }

    @Test
    void aPeriodicCleanUpLevelsOff() {
        for (int period = 2; period <= 5; period++) {
            for (int weeks = 7; weeks < 40; weeks++) {
                int length = period;
                var values = LongStream.range(0, weeks).map(week -> 100 * (week % length));
                assertThat(check(THREADS, values).isClean()).as("%d, %d", period, weeks).isTrue();
            }
        }
    }

    @Test
    void aCacheMayGrowOnlyToItsLimit() {
        Measure rings = objects("node-1", "io.taffrail.gateway.dashboard.series.Ring");

        assertThat(check(rings, LongStream.of(300, 600, 900, 1_200)).isClean()).isTrue();
        assertThat(check(rings, LongStream.of(300, 1_201, 900, 900)).findings())
                .singleElement()
                .asString()
                .endsWith("above the limit of 1200");
    }

    @Test
    void aLeakOfDatabaseSessionsIsNotACache() {
        Measure sessions = objects("node-1", "org.h2.engine.SessionLocal");

        assertThat(check(sessions, LongStream.of(5, 10, 15, 20)).count(Violation.GROWING)).isOne();
    }

    @Test
    void fastGrowthIsFoundDespiteFlatWeeksAndPools() {
        var sockets = new Measure("node-1", Kind.SOCKETS, "sockets");

        assertThat(check(THREADS, LongStream.of(100, 130, 130, 160, 180, 200, 220)).isClean())
                .isFalse();
        assertThat(check(sockets, LongStream.range(0, 7).map(week -> 100 + 36 * week)).isClean())
                .isFalse();
    }

    @Test
    void aSingleStepIsNotGrowth() {
        assertThat(check(THREADS, LongStream.of(40, 40, 40, 40, 90, 90, 90)).isClean()).isTrue();
    }

    @Test
    void theDriftOfACommonClassIsTolerated() {
        var values = LongStream.range(0, 7).map(week -> 100_000 + 100 * week);

        assertThat(check(LISTENERS, values).isClean()).isTrue();
    }

    @Test
    void aLimitedCacheExplainsOnlySharedClassesOfItsOwnNode() {
        Measure entries = objects("node-1", "[Lorg.h2.value.Value;");
        Measure explained = objects("node-1", "java.lang.Long");
        Measure faster = objects("node-1", "[B");
        Measure elsewhere = objects("node-2", "java.lang.Long");
        Measure own = objects("node-1", "io.taffrail.Listener");
        List<Map<Measure, Long>> weeks =
                LongStream.of(100, 200, 300, 400)
                        .mapToObj(n ->
                                Map.of(
                                        entries, n, explained, 2 * n, faster, 9 * n, elsewhere, n,
                                        own, n))
                        .toList();

        assertThat(GrowthChecker.growing(weeks, 1)).containsExactly(own, faster, elsewhere);
    }

    @Test
    void pooledSocketsExplainOnlyNetworkClassesAndOnlyUpToThePoolSize() {
        var sockets = new Measure("node-1", Kind.SOCKETS, "sockets");
        Measure explained = objects("node-1", "io.taffrail.protocol.server.Reservations");
        Measure faster = objects("node-1", "io.taffrail.protocol.server.Connection");
        Measure own = objects("node-1", "io.taffrail.Listener");
        List<Map<Measure, Long>> weeks =
                LongStream.range(0, 30)
                        .map(week -> 4 * week)
                        .mapToObj(n -> Map.of(sockets, n, explained, 3 * n, faster, 20 * n, own, n))
                        .toList();
        assertThat(GrowthChecker.growing(weeks.subList(0, 7), 1)).containsExactly(own, faster);
        assertThat(GrowthChecker.growing(weeks, 1)).containsExactly(sockets, own, faster);
    }

    private static Measure objects(String node, String name) {
        return HeapClasses.measure(node, name);
    }

    @Test
    void aTrendIsSuspectedBeforeItIsConfirmed() {
        List<Map<Measure, Long>> weeks = weeks(THREADS, LongStream.of(40, 45, 50, 55));

        assertThat(GrowthChecker.growing(weeks, 1)).containsExactly(THREADS);
        assertThat(GrowthChecker.growing(weeks, 4)).isEmpty();
    }

    @Test
    void aClassWithoutInstancesCountsAsZero() {
        List<Map<Measure, Long>> weeks =
                List.of(Map.of(), Map.of(), Map.of(LISTENERS, 10L), Map.of(LISTENERS, 20L));

        assertThat(GrowthChecker.growing(weeks, 1)).containsExactly(LISTENERS);
    }

    private static List<Map<Measure, Long>> weeks(Measure measure, LongStream values) {
        return values.mapToObj(value -> Map.of(measure, value)).toList();
    }

    private static CheckResult check(Measure measure, LongStream values) {
        var result = new CheckResult();
        GrowthChecker.check(weeks(measure, values), 0, result);
        return result;
    }
}
