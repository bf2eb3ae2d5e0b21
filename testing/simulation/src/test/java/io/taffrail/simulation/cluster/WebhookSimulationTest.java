package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any faults, a webhook finishes every record in key order, and blames only bad records. */
class WebhookSimulationTest {
    private static final int SEEDS = 10;

    @Test
    void everyRecordIsFinishedWhateverFails() {
        run(Long.getLong("seed", 0), Integer.getInteger("seeds", SEEDS));
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void everyRecordIsFinishedInASwarm() {
        Seeds.explore("WebhookSimulationTest#oneSeed", seed -> new WebhookSimulation(seed).run());
    }

    @Test
    void oneSeed() {
        long seed = Long.getLong("seed", 2);
        assertThat(new WebhookSimulation(seed).run()).isEqualTo(new WebhookSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an error status counts as a delivery, AttemptOutcome, ofStatus, FIRST_CONSTANT",
        "an outage spends attempts, ResultKind, isUnavailable, NOTHING",
        "a failing record counts as an outage, ResultKind, isUnavailable, TRUE",
        "a request outlasts its lock, Dispatcher, returnExpiring, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(
                        WebhookSimulation.class,
                        new MutantLoader("gateway.delivery." + className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 1_000));
    }

    @ParameterizedTest(name = "{0}")
    @Tag("swarm")
    @Tag("planted-bugs")
    @CsvSource({
        "Retry-After is ignored, DeliveryPolicy, hold, NOTHING",
        "a record is sent twice at once after a leader change, Dispatcher, isInFlight, NOTHING",
    })
    void findsRarePlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        findsPlantedBugs(what, className, method, behaviour);
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "WebhookSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new WebhookSimulation(seed).run());
        assertThat(tallies.stream().mapToLong(QueueSimulation.Tally::records).sum()).isPositive();
    }
}
