package io.taffrail.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.backup.BackupSimulation.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every completed backup restores, and deleting one never damages another. */
class BackupSimulationTest {

    private static final int SEEDS = 20;

    @Test
    void everyCompletedBackupRestoresWhateverFails() {
        run(Long.getLong("seed", 0), Integer.getInteger("seeds", SEEDS));
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void everyCompletedBackupRestoresInASwarm() {
        Seeds.explore("BackupSimulationTest#oneSeed", seed -> new BackupSimulation(seed).run());
    }

    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 1);
        assertThat(new BackupSimulation(seed).run()).isEqualTo(new BackupSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a deletion ignores other backups, copy.backup.NeededObjects, readManifests, NOTHING",
        "a deletion ignores indexes, copy.backup.NeededObjects, addIndex, NOTHING",
        "a purge overtakes the copy, copy.backup.Snapshot, checkStart, NOTHING",
        "compaction overtakes the copy of positions, copy.backup.Snapshot, checkEnd, NOTHING",
        "compaction goes unnoticed, copy.FetchedBatches, checkAndFindCompaction, NOTHING",
        "the last request of a restore is not sent, copy.backup.PartitionRestore, flush, NOTHING",
        "deleted records return, copy.kafka.Logs, deleteBefore, NOTHING",
        "erased records are inherited, copy.backup.Inheritance, isErased, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(BackupSimulation.class, new MutantLoader(className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 300));
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "BackupSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new BackupSimulation(seed).run());
        assertThat(tallies).allSatisfy(tally -> assertThat(tally.completed()).isPositive());
        assertThat(tallies.stream().mapToInt(Tally::restoredRecords).sum()).isPositive();
        if (Seeds.areAllRun()) {
            assertThat(tallies.stream().mapToInt(Tally::crashes).sum()).isPositive();
            assertThat(tallies.stream().mapToInt(Tally::coveredRecords).sum()).isPositive();
            assertThat(tallies.stream().mapToInt(Tally::deletedObjects).sum()).isPositive();
        }
    }
}
