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

/** Under any faults, the records that a gateway acknowledges are stored once and are readable. */
class GatewaySimulationTest {

    private static final int SEEDS = 15;

    @Test
    void writesAreStoredOnceWhateverFails() {
        run(0, SEEDS);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void writesAreStoredOnceInASwarm() {
        Seeds.explore("GatewaySimulationTest#oneSeed", seed -> new GatewaySimulation(seed).run());
    }

    /** Replays one seed: {@code -Dtest=GatewaySimulationTest#oneSeed -Dseed=…}. */
    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 7L);
        assertThat(new GatewaySimulation(seed).run()).isEqualTo(new GatewaySimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a sequence is reused after an unknown outcome, kernel.fault.ErrorCode, mayHaveAppended, NOTHING",
        "a write that is repeated at the next leader is stored twice, gateway.produce.PartitionLane, isIdempotent, NOTHING",
        "an invalid record fails its whole batch, kernel.fault.ErrorCode, isInvalidBatch, NOTHING",
        "an empty fetch means that there is no record, gateway.clusterclient.ReadCursor, isAtEnd, TRUE",
        "keys are forgotten in a restart, gateway.idempotency.IdempotencyPartition, load, NOTHING",
        "the keys of an open claim are unused, gateway.idempotency.ForeignClaims, follow, NOTHING",
        "a fence overlooks its batch, broker.storage.producer.ProducerStates, batchBefore, NOTHING",
        "a table responds before it has read the log, gateway.table.CompactedTopicTable, endOf, NOTHING",
        "a number overwrites the text with its bytes, gateway.filter.KeyBytes, isText, NOTHING",
        "a table with many keys is rejected, gateway.table.LatestRecords, grow, NOTHING",
        "the leader ignores a condition, broker.api.AppendIfHandler, isUnchanged, TRUE",
        "a retry fails on its own record, broker.api.AppendIfHandler, isDuplicate, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsAPlantedBug(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(GatewaySimulation.class, new MutantLoader(className, method, behaviour))
                .mustFind(what, 400);
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "GatewaySimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new GatewaySimulation(seed).run());
        assertThat(tallies).anyMatch(each -> each.plain() > 0);
        if (Seeds.areAllRun()) {
            assertThat(tallies)
                    .anyMatch(each ->
                            each.plain() > 20 && each.transactions() > 10 && each.keyed() > 10)
                    .anyMatch(each -> each.conditional() > 10);
        }
    }
}
