package io.taffrail.simulation.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.transaction.TransactionSimulation.Victim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Under any faults, a transaction is visible entirely or not at all, and none stays open. */
class TransactionSimulationTest {

    private static final int SEEDS = 50;
    private static final long ONE_CLIENT = 3;

    @Test
    void transactionsAreAtomicWhateverFails() {
        run(0, SEEDS);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void transactionsAreAtomicInASwarm() {
        Seeds.explore(
                "TransactionSimulationTest#oneSeed", seed -> new TransactionSimulation(seed).run());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aCrashAtAnyStepLeavesNoPartialTransaction(Victim victim) {
        dieAtEach(victim, 53);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("swarm")
    @Tag("simulations")
    void aCrashAtEverySingleStepLeavesNoPartialTransaction(Victim victim) {
        dieAtEach(victim, 1);
    }

    private static void dieAtEach(Victim victim, int stride) {
        long step = 0;
        while (new TransactionSimulation(ONE_CLIENT).runWithOneKill(victim, step)) {
            step += stride;
        }
        System.out.printf("%s died at each %dth of %d steps%n", victim, stride, step);
        assertThat(step).isGreaterThan(100);
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        var first = new TransactionSimulation(11);
        var second = new TransactionSimulation(11);
        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.events()).isEqualTo(second.events());
    }

    /** Replays one seed: {@code -Dtest=TransactionSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() {
        assertThat(new TransactionSimulation(Long.getLong("seed", 7L)).run().begun()).isPositive();
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "TransactionSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new TransactionSimulation(seed).run());
        long begun = tallies.stream().mapToLong(TransactionSimulation.Tally::begun).sum();
        assertThat(tallies.stream().mapToLong(TransactionSimulation.Tally::committed).sum())
                .isGreaterThan(begun / 4)
                .isLessThan(begun);
    }
}
