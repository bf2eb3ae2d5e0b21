package io.taffrail.broker.storage.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which the loads of several readers run. */
class ColdReadsTest {

    private final Queue<Runnable> started = new ArrayDeque<>();
    private final ColdReads disk =
            new ColdReads(new Scheduling(Clock.system(), 1 << 20, _ -> started::add));
    private final List<String> loaded = new ArrayList<>();

    private final class Client implements ColdReader {
        int wakes;
        boolean isGone;
        final Runnable wake = () -> wakes++;

        @Override
        public boolean isGone() {
            return isGone;
        }

        Client read(String topic, int partitions) {
            for (int p = 0; p < partitions; p++) {
                read(topic + "-" + p);
            }
            return this;
        }

        Client read(String key) {
            DiskWork<Boolean> cold =
                    () -> {
                        throw new ColdReadException();
                    };
            assertThatThrownBy(() ->
                            disk.attempt(
                                    this,
                                    key,
                                    DiskActivity.READ,
                                    cold,
                                    () -> loaded.add(key),
                                    wake))
                    .isInstanceOf(ColdReadException.class);
            return this;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6, 600})
    void aSmallReadWaitsForOneLoadOfEachReplayAtMost(int replays) {
        for (int i = 0; i < replays; i++) {
            new Client().read("replay" + i, 50);
        }
        new Client().read("small");

        runAll();

        assertThat(loaded).hasSize(replays * 50 + 1);
        assertThat(loaded.indexOf("small")).isBetween(0, replays + ColdReads.WORKERS);
    }

    @Test
    void aReplayLeavesWorkersForOthers() {
        new Client().read("replay", 500);
        assertThat(started).hasSize(ColdReads.WORKERS / 2);

        new Client().read("small");

        assertThat(started).hasSize(ColdReads.WORKERS / 2 + 1);
    }

    @Test
    void aSharedLoadRunsOnceInTheFirstTurnOfEitherReader() {
        Client replay = new Client().read("orders", 50);
        Client small = new Client().read("orders-49");

        runAll();

        assertThat(loaded).hasSize(50).element(ColdReads.WORKERS / 2).isEqualTo("orders-49");
        assertThat(replay.wakes).isEqualTo(50);
        assertThat(small.wakes).isOne();
    }

    @ParameterizedTest
    @CsvSource({"false, 50, 50", "true, 50, 8", "false, 10000, 4096"})
    void loadsOutliveTheirFetchWithinLimits(boolean disconnects, int partitions, int expected) {
        Client replay = new Client().read("orders", partitions);
        disk.cancel(replay.wake);
        replay.isGone = disconnects;

        runAll();

        assertThat(loaded).hasSize(expected);
    }

    @Test
    void aRequestOfAClosedConnectionStillEnds() {
        Client lookup = new Client().read("orders", 50);
        lookup.isGone = true;

        runAll();

        assertThat(lookup.wakes).isEqualTo(50);
    }

    private void runAll() {
        while (!started.isEmpty()) {
            assertThat(started.size()).isLessThanOrEqualTo(ColdReads.WORKERS);
            started.remove().run();
        }
    }
}
