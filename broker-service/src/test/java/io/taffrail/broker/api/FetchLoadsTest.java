package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReader;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskScheduler;
import io.taffrail.broker.storage.scheduler.Scheduling;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchLoadsTest {
    private static final int MB = 1 << 20;
    private static final ColdReader READER = new ColdReader.OfTopic("orders");

    private final List<Runnable> jobs = new ArrayList<>();
    private final ColdReads disk =
            new DiskScheduler(new Scheduling(Clock.system(), MB, _ -> jobs::add)).coldReads();
    private int wakes;

    @ParameterizedTest
    @CsvSource({"1, 8", "50, 50"})
    void loadsAreLimitedAndShared(int responseMb, int expected) throws IOException {
        var loads = new FetchLoads(responseMb * MB, () -> wakes++);
        assertThat(served(loads, 1_000)).isZero();
        assertThat(served(loads, 1_000)).isZero();
        for (int i = 0; i < jobs.size(); i++) {
            jobs.get(i).run();
        }
        assertThat(jobs).hasSize(expected);

        assertThat(wakes).isEqualTo(expected);
        assertThat(served(loads, expected))
                .as("although the disk never reports them as cached")
                .isEqualTo(expected);
        assertThat(loads.isWaiting()).isFalse();
    }

    @Test
    void aFetchThatHasRespondedIsNotWoken() throws IOException {
        var loads = new FetchLoads(MB, () -> wakes++);
        assertThat(served(loads, 1)).isZero();
        loads.close();
        jobs.getFirst().run();
        assertThat(wakes).isZero();
    }

    @Test
    void onlyALiveLoadHoldsUpAGatewaysFirstFetch() throws IOException {
        var loads = new FetchLoads(MB, () -> wakes++);
        assertThat(served(loads, 1)).isZero();
        assertThat(loads.isWaitingBriefly()).isFalse();

        assertThatThrownBy(() ->
                        loads.attempt(
                                disk,
                                READER,
                                "tail",
                                MB,
                                DiskActivity.TAIL_READ,
                                this::read,
                                this::read))
                .isInstanceOf(ColdReadException.class);
        assertThat(loads.isWaitingBriefly()).isTrue();
    }

    @Test
    void anActionWaitsOnlyForAColdRead() {
        disk.whenCached(() -> 1, () -> wakes++);
        disk.whenCached(this::read, () -> wakes++);
        assertThat(wakes).isOne();

        jobs.forEach(Runnable::run);
        assertThat(wakes).isEqualTo(2);
    }

    private int served(FetchLoads loads, int partitions) throws IOException {
        loads.beginPass();
        int served = 0;
        for (int i = 0; i < partitions; i++) {
            try {
                served +=
                        loads.attempt(
                                disk, READER, i, MB, DiskActivity.READ, this::read, this::read);
            } catch (ColdReadException e) {
                assertThat(loads.isWaiting()).isTrue();
            }
        }
        return served;
    }

    private int read() throws ColdReadException {
        if (ColdReads.mustNotWait()) {
            throw new ColdReadException();
        }
        return 1;
    }
}
