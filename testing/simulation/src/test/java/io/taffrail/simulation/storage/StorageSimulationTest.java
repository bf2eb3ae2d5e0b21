package io.taffrail.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.disk.LyingDisk;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under any disk faults, synced records survive once, in order and unchanged. */
class StorageSimulationTest {

    private static final int SEEDS = 500;

    @Test
    void everySyncedRecordSurvivesWhateverTheDiskDoes() {
        Seeds.assertCovered(runSeeds(0, SEEDS), Mark.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void everySyncedRecordSurvivesASwarm() {
        Seeds.explore("StorageSimulationTest#oneSeed", seed -> new StorageSimulation(seed).run());
    }

    @Test
    void aDiskThatLiesAboutSyncsIsCaught() {
        assertThatThrownBy(
                        () -> {
                            for (long seed = 0; seed < 50; seed++) {
                                new StorageSimulation(seed, LyingDisk::new).run();
                            }
                        })
                .hasMessageFindingMatch("was synced|is damaged|other bytes|nobody");
    }

    /** Replays one seed: {@code -Dtest=StorageSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() throws Exception {
        assertThat(new StorageSimulation(Long.getLong("seed", 7L), SimDisk::new).run())
                .containsKey(Mark.CRASH);
    }

    private static List<Map<Mark, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "StorageSimulationTest#oneSeed",
                first,
                count,
                seed -> new StorageSimulation(seed).run());
    }

    @Test
    void aLogIsReadCorrectlyWhileItsTruncationWaitsForSpace() {
        var runs =
                Seeds.run(
                        "StorageSimulationTest#aLogIsRead*",
                        Long.getLong("seed", 0),
                        300,
                        seed -> new StorageSimulation(seed).runAfterTruncationOnFullDisk());

        assertThat(runs).anyMatch(marks -> marks.containsKey(Mark.TRUNCATION_WAITED));
    }

    @Test
    void noRecordIsStableUntilATruncatedLogHasReadItsProducers() throws Exception {
        var isExhausted = new AtomicBoolean();
        var stage =
                new Stage(
                        3,
                        random ->
                                new SimDisk(random) {
                                    @Override
                                    public List<String> list(Path directory) throws IOException {
                                        if (isExhausted.get()) {
                                            throw new DiskFullException("too many open files");
                                        }
                                        return super.list(directory);
                                    }
                                });
        var clients = new ClientAppends(stage, new Syncs(stage));
        for (int i = 0; i < 12; i++) {
            clients.append();
        }
        stage.log().replicatedUpTo(Long.MAX_VALUE);
        assertThat(stage.view().firstOpenTransactionOffset()).isNotZero();
        long offset = stage.model.batches().getLast().firstOffset();

        isExhausted.set(true);
        assertThatThrownBy(() -> stage.log().truncateTo(offset, stage.nowMs()))
                .isInstanceOf(DiskFullException.class);
        assertThat(stage.view().firstOpenTransactionOffset()).isZero();

        isExhausted.set(false);
        stage.log().tidy(Long.MAX_VALUE, stage.nowMs());
        stage.model.cutTo(offset);
        new Checks(stage).whole();
    }

    @Test
    void recordsThatAreReplacedDuringTheirSyncDoNotReturn() {
        var runs =
                Seeds.run(
                        "StorageSimulationTest#recordsThatAreReplaced*",
                        Long.getLong("seed", 0),
                        100,
                        seed -> new ReplacedTailSimulation(seed).run());

        assertThat(runs).allMatch(marks -> marks.containsKey(Mark.TRUNCATED));
    }
}
