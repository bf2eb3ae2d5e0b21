package io.taffrail.broker.storage.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler on a modelled disk, which serves its requests in order of arrival. */
class DiskTurnsTest {
    private static final long MS = 1_000_000;
    private static final long WARM_NS = 8_000 * MS;
    private static final long END_NS = 12_000 * MS;
    private static final int COMMIT_BYTES = 4096;

    private record Event(long atNs, Runnable action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNs));
    private final DiskTurns turns = new DiskTurns(Scheduling.STEP_BYTES, 0);
    private final Map<DiskActivity, Long> moved = new HashMap<>();
    private final Random random = new Random(1);
    private long nowNs;
    private long freeNs;
    private long slowestCommitNs;
    private int megabytesPerS = 125;
    private long latencyNs = MS;

    @ParameterizedTest
    @CsvSource({"10, 1000, 30", "125, 900, 4", "150, 8000, 33", "1000, 500, 4", "7000, 20, 2"})
    void aCommitWaitsBrieflyOnAnyDisk(int speed, int latencyUs, int commitMsMax) {
        megabytesPerS = speed;
        latencyNs = latencyUs * 1_000L;
        commitSteadily();
        IntStream.range(0, 16).forEach(_ -> work(DiskActivity.READ));
        run();
        assertThat(slowestCommitNs).isBetween(latencyNs, commitMsMax * MS);
        assertThat(share(DiskActivity.READ)).isGreaterThan(0.55);
        assertThat(turns.commitBytes()).isBetween(turns.stepBytes(), 2 * turns.stepBytes());
    }

    @ParameterizedTest
    @CsvSource({"10, 1000", "125, 900", "1000, 500", "7000, 20"})
    void oneWorkerGetsAllOfAnIdleDisk(int speed, int latencyUs) {
        megabytesPerS = speed;
        latencyNs = latencyUs * 1_000L;
        work(DiskActivity.COMPACTION);
        run();
        assertThat(share(DiskActivity.COMPACTION)).isGreaterThan(0.9);
    }

    @Test
    void manyReadersStarveNoOtherActivity() {
        commitSteadily();
        IntStream.range(0, 100).forEach(_ -> work(DiskActivity.READ));
        List<DiskActivity> background =
                Stream.of(DiskActivity.values()).filter(each -> !each.isLive()).toList();
        background.forEach(this::work);
        run();
        assertThat(background).allSatisfy(each -> assertThat(share(each)).isGreaterThan(0.1));
    }

    @Test
    void segmentsAndFollowersKeepUpWithProducersAtFullSpeed() {
        long[] backlog = {0};
        repeat(
                DiskActivity.COMMIT,
                () -> 1 << 20,
                bytes -> {
                    backlog[0] += bytes;
                    turns.onCommitted(latencyNs, nowNs);
                    turns.onBacklog(backlog[0]);
                });
        repeat(DiskActivity.SEGMENT_WRITE, turns::stepBytes, bytes -> backlog[0] -= bytes);
        work(DiskActivity.CATCH_UP);
        run();
        assertThat(backlog[0]).as("half of the journal").isLessThan(128 << 20);
        assertThat(share(DiskActivity.CATCH_UP)).isGreaterThan(0.8 * share(DiskActivity.COMMIT));
    }

    private void commitSteadily() {
        long beganNs = nowNs;
        transfer(
                DiskActivity.COMMIT,
                COMMIT_BYTES,
                () -> {
                    turns.onCommitted(nowNs - beganNs, nowNs);
                    slowestCommitNs = Math.max(slowestCommitNs, nowNs - beganNs);
                    events.add(new Event(nowNs + random.nextLong(10 * MS), this::commitSteadily));
                });
    }

    private void work(DiskActivity activity) {
        repeat(activity, turns::stepBytes, _ -> {});
    }

    private void repeat(DiskActivity activity, IntSupplier size, IntConsumer done) {
        int bytes = size.getAsInt();
        transfer(
                activity,
                bytes,
                () -> {
                    done.accept(bytes);
                    repeat(activity, size, done);
                });
    }

    private void transfer(DiskActivity activity, long bytes, Runnable done) {
        var step = new DiskTurns.Step[1];
        Runnable end =
                () -> {
                    turns.onEnded(step[0], nowNs);
                    moved.merge(activity, nowNs > WARM_NS ? bytes : 0, Long::sum);
                    done.run();
                };
        step[0] =
                new DiskTurns.Step(
                        activity,
                        bytes,
                        () -> {
                            freeNs = Math.max(freeNs, nowNs) + bytes * 1_000 / megabytesPerS;
                            events.add(new Event(freeNs + latencyNs, end));
                        });
        turns.request(step[0], nowNs);
    }

    private void run() {
        while (nowNs < END_NS) {
            Event next = events.remove();
            nowNs = next.atNs;
            next.action.run();
        }
    }

    private double share(DiskActivity activity) {
        return moved.get(activity) * 1e3 / (END_NS - WARM_NS) / megabytesPerS;
    }
}
