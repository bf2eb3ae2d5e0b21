package io.taffrail.broker.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.journal.UnsyncedSegments.Backlog;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Syncs are spread out with the shipped sizes, and end before a commit would wait for them. */
class UnsyncedSegmentsTest {
    private static final Journal.Size SIZE = Journal.Size.DEFAULT;
    private static final int TAIL_BYTES = 16 << 10;
    private static final int FRAMES_MAX =
            (SIZE.regionCount() - 2) * SIZE.regionBytes() / TAIL_BYTES;
    private static final int STEP_BYTES = 256 << 10;

    private final UnsyncedSegments unsynced = new UnsyncedSegments(SIZE);
    private final List<Segment> segments = new ArrayList<>();
    private long sequence;

    private void create(int count) throws IOException {
        Path path = Path.of("/data");
        var disk = new LogDisk(new Volume(Disk.real(), path, VolumeLimits.none()));
        for (int i = 0; i < count; i++) {
            segments.add(new Segment(disk, path, i, 0, false, false));
        }
    }

    private void commit() {
        Segment next = segments.get((int) (sequence++ % segments.size()));
        unsynced.add(
                List.of(new LogTail("a", next, 0, TAIL_BYTES, null)),
                sequence,
                sequence * TAIL_BYTES);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6, 100, 1000, 10_000})
    void aCommitIsFollowedByFewSyncs(int logs) throws IOException {
        create(logs);
        int synced = 0;
        while (sequence < 5L * FRAMES_MAX) {
            commit();
            int syncs = 0;
            while (unsynced.hasDue()) {
                List<Backlog> piece = unsynced.takePiece();
                List<Backlog> step = piece.isEmpty() ? unsynced.takeOld(STEP_BYTES) : piece;
                assertThat(step).hasSizeBetween(1, STEP_BYTES / TAIL_BYTES);
                synced += step.size();
                unsynced.onSynced(step);
                syncs++;
            }
            assertThat(syncs).isLessThanOrEqualTo(2);
            assertThat(sequence - unsynced.oldestSequence(sequence)).isLessThan(FRAMES_MAX);
            assertThat(unsynced.takeUrgent()).isEmpty();
        }
        long megabytes = sequence * TAIL_BYTES >> 20;
        assertThat((long) synced)
                .as("one sync for each piece, and for each log in 128 MB")
                .isLessThanOrEqualTo(megabytes + logs * megabytes / 128);
    }

    @Test
    void aCheckpointerThatIsBehindSyncsManySegmentsAtOnce() throws IOException {
        create(1000);
        while (sequence < 0.95 * FRAMES_MAX) {
            commit();
        }

        assertThat(unsynced.takeUrgent()).hasSize(SegmentSyncs.STEP_SEGMENTS);
    }

    @Test
    void aTailThatArrivesDuringASyncStillNeedsItsFrame() throws IOException {
        create(1);
        commit();
        List<Backlog> syncing = unsynced.takeOf("a");
        commit();

        assertThat(unsynced.oldestSequence(3)).isEqualTo(1);
        unsynced.onSynced(syncing);
        assertThat(unsynced.oldestSequence(3)).isEqualTo(2);
    }
}
