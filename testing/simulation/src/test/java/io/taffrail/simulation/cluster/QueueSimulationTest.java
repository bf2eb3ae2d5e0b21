package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any faults, a queue loses no record, repeats no confirmed one, and keeps keys in order. */
class QueueSimulationTest {

    private static final int SEEDS = 30;

    @Test
    void everyRecordIsAccountedForWhateverFails() {
        run(Long.getLong("seed", 0), Integer.getInteger("seeds", SEEDS));
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void everyRecordIsAccountedForInASwarm() {
        Seeds.explore("QueueSimulationTest#oneSeed", seed -> new QueueSimulation(seed).run());
    }

    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 11);
        assertThat(new QueueSimulation(seed).run()).isEqualTo(new QueueSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a record is retried without limit, state.SharePartition, isExhausted, NOTHING",
        "a record does not wait for its key, state.Run, isNextOfItsKey, TRUE",
        "any token settles a record, state.Run, isHeldBy, TRUE",
        "locks never expire, state.SharePartition, expire, NOTHING",
        "unfinished records are not restored, state.SharePartition, restore, NOTHING",
        "the state log is not replayed, StateTable, replay, NOTHING",
        "an outcome is confirmed before it is stored, QueueWrites, isStored, TRUE",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, className, method, behaviour);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("swarm")
    @Tag("planted-bugs")
    @CsvSource({
        "a failed dead letter counts as written, DeadLetters, isWritten, TRUE",
        "the next record of a key does not wait for the write, Queue, mustReplicateBeforeDelivery, NOTHING",
        "the state log is read before it is complete, StateTable, isFullyVisible, TRUE",
    })
    void findsRarePlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, className, method, behaviour);
    }

    @Test
    void aLateWriteDoesNotReplaceANewerOne() {
        assertThat(LongStream.range(0, 3).map(seed -> new LateWriteSimulation(seed).run()))
                .containsOnly(5L);
    }

    @Test
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsALateWriteThatReplacesANewerOne() throws Exception {
        BugHunt.in(
                        LateWriteSimulation.class,
                        new MutantLoader("broker.queue.StateTable", "isNewer", Behaviour.TRUE))
                .mustFind("a late write replaces a newer one", 20);
    }

    private static void find(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(
                        QueueSimulation.class,
                        new MutantLoader("broker.queue." + className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 1_000));
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "QueueSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new QueueSimulation(seed).run());
        long records = tallies.stream().mapToLong(QueueSimulation.Tally::records).sum();
        assertThat(tallies.stream().mapToLong(QueueSimulation.Tally::deadLetters).sum())
                .isPositive()
                .isLessThan(records / 2);
    }
}
