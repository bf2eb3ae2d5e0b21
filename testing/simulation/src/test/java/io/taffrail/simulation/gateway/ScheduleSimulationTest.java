package io.taffrail.simulation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under any faults, a scheduled record is delivered once, and never early. */
class ScheduleSimulationTest {

    private static final int SEEDS = 15;

    /** They cover the initialization, and the first releases and cancellations. */
    private static final int STEPS = 40;

    @Test
    void recordsAreDeliveredOnceWhateverFails() {
        run(0, SEEDS);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void recordsAreDeliveredOnceInASwarm() {
        Seeds.explore("ScheduleSimulationTest#oneSeed", seed -> new ScheduleSimulation(seed).run());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("swarm")
    @Tag("simulations")
    void theOwnerCanCrashOrPauseAtEachStep(boolean isPause) {
        for (int step = 0; step < STEPS; step++) {
            var tally = ScheduleSimulation.withFaultAt(step, isPause).run();
            assertThat(tally.steps()).isGreaterThan(step);
            assertThat(tally.delivered()).isPositive();
        }
    }

    /** Replays one seed: {@code -Dtest=ScheduleSimulationTest#oneSeed -Dseed=…}. */
    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 7L);
        assertThat(new ScheduleSimulation(seed).run())
                .isEqualTo(new ScheduleSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a release ignores a replacement, gateway.schedule.Releases, areUnchanged, TRUE",
        "a retry ignores that the clock went back, gateway.schedule.Releases, isEarly, NOTHING",
        "held records are forgotten, gateway.schedule.DueIndex, releaseHeld, NOTHING",
        "a late cancellation reports success, protocol.records.ScheduledRecord, isCancellation, TRUE",
        "a repeated cancellation reports a delivery, gateway.schedule.Cancellations, wasCancelled, NOTHING",
        "failed records are not tried again, gateway.schedule.Retries, isDue, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsAPlantedBug(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(ScheduleSimulation.class, new MutantLoader(className, method, behaviour))
                .mustFind(what, 200);
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "ScheduleSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new ScheduleSimulation(seed).run());
        assertThat(tallies).anyMatch(each -> each.delivered() > 0);
        if (Seeds.areAllRun()) {
            assertThat(tallies)
                    .anyMatch(each ->
                            each.delivered() > 20
                                    && each.withdrawn() > 3
                                    && each.pending() > 3
                                    && each.wasCompacted());
        }
    }
}
