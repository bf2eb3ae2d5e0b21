package io.taffrail.broker.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommitPlanTest {
    private static final int ROOM_BYTES = 100_000;
    private static final Path LOG = Path.of("/data", "a");

    private final CommitPlan plan = new CommitPlan(ROOM_BYTES, _ -> false);

    private static SyncTask tail(int bytes) {
        return task(new LogTail("a", new Segment(disk(), LOG, 0, 0, false, false), 0, bytes, null));
    }

    private static SyncTask task(LogTail tail) {
        return new SyncTask(Disk.real(), LOG, List.of(), false, null, 1, tail);
    }

    @Test
    void aShortTailGoesIntoTheJournal() {
        assertThat(plan.isForJournal(tail(100))).isTrue();
    }

    @Test
    void aLogWithMoreThanATailIsSyncedDirectly() {
        assertThat(plan.isForJournal(task(null))).isFalse();
    }

    @Test
    void aLongTailIsWrittenOnce() {
        assertThat(plan.isForJournal(tail(ROOM_BYTES / 3))).isFalse();
    }

    @Test
    void logsThatWaitAtTheSameTimeShareAFrame() {
        List<SyncTask> waiting = List.of(tail(100), tail(100), tail(100));

        assertThat(plan.frames(waiting, Function.identity())).containsExactly(waiting);
    }

    @Test
    void writesThatExceedAFrameAreSplitIntoSeveralFrames() {
        List<SyncTask> waiting =
                IntStream.range(0, 10).mapToObj(_ -> tail(ROOM_BYTES / 5)).toList();

        assertThat(plan.frames(waiting, Function.identity()))
                .containsExactly(
                        waiting.subList(0, 4), waiting.subList(4, 8), waiting.subList(8, 10));
    }

    @Test
    void onlyLargeTailsLeaveTheJournalWhenTheDiskIsTheLimit() {
        var once = new CommitPlan(Journal.Size.DEFAULT.frameBytes(), _ -> true);

        assertThat(once.isForJournal(tail(8_000))).isTrue();
        assertThat(once.isForJournal(tail(16_000))).isFalse();
    }

    private static LogDisk disk() {
        try {
            return new LogDisk(new Volume(Disk.real(), LOG, VolumeLimits.none()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
