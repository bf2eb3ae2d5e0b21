package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped broker starts and shuts down in the right order. */
class RestartSimulationTest {

    @Test
    void aControlledShutdownMovesLeadershipAndLeavesNothingToRecover() {
        var runs =
                Seeds.run(
                        "RestartSimulationTest#oneSeed",
                        0,
                        30,
                        seed -> new RestartSimulation(seed).run());
        assertThat(runs).anyMatch(run -> run.containsKey(CoveredPath.STOPPED_CLEANLY));
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void aControlledShutdownLeavesNothingToRecoverInASwarm() {
        Seeds.explore("RestartSimulationTest#oneSeed", seed -> new RestartSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "recovery starts before the metadata has caught up, protocol.link.ControllerLink, ready",
        "the listeners close before leadership has moved, broker.ControlledShutdown, handOver",
        "the directories close before their logs, broker.partition.Partitions, close",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void aStepThatStartsTooEarlyIsFound(String what, String className, String methodName)
            throws Exception {
        var mutant = new MutantLoader(className, methodName, Behaviour.COMPLETED);
        BugHunt.in(RestartSimulation.class, mutant).mustFind(what, 30);
    }

    /** Replays one seed: {@code -Dtest=RestartSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() throws IOException {
        assertThat(new RestartSimulation(Long.getLong("seed", 7L)).run()).isNotEmpty();
    }
}
