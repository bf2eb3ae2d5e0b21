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

/** Under any faults, erased records never return, and no other record is lost. */
class ErasureSimulationTest {

    private static final String REPLAY = "ErasureSimulationTest#oneSeed";

    @Test
    void exactlyTheErasedRecordsDisappear() {
        var runs = Seeds.run(REPLAY, 0, 40, seed -> new ErasureSimulation(seed).run());

        Seeds.assertCovered(runs, ErasureSimulation.Path.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void aSwarmFindsNoViolation() {
        Seeds.explore(REPLAY, seed -> new ErasureSimulation(seed).run());
    }

    /** Replays one seed: {@code -Dtest=ErasureSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() {
        long seed = Long.getLong("seed", 0L);

        assertThat(new ErasureSimulation(seed).run()).isEqualTo(new ErasureSimulation(seed).run());
    }

    @Tag("swarm")
    @Tag("planted-bugs")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a follower stores erased records, broker.storage.log.LogErasures, eraser, NOTHING",
        "a replica that was away serves erased records, broker.storage.read.Erased, withheldEndOffset, NOTHING",
        "an erasure leaves the journal alone, broker.storage.journal.Journal, isErasedBefore, TRUE",
        "an erasure leaves retired segments, broker.logdirs.TopicRemains, hasDeletedFiles, NOTHING",
        "an erasure takes later writes of the key, kernel.metadata.ErasedTopic$End, covers, TRUE",
        "an erasure takes other keys, kernel.metadata.KeyDigests, contains, TRUE",
    })
    void aPlantedBugIsFound(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        BugHunt.in(ErasureSimulation.class, new MutantLoader(className, methodName, behaviour))
                .mustFind(what, 100);
    }
}
