package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.producer.ProducerStates;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.GapBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the producer snapshot at the start of a segment durable, before the earlier segments of a
 * tiered log are removed. Their records stay readable, so a retry of one must still be recognized,
 * and recovery then has no other source for its producer.
 */
final class StartSnapshot {
    private static final Logger LOG = LoggerFactory.getLogger(StartSnapshot.class);

    private volatile @Nullable Synced synced;

    /** A truncation, which can rewrite the file, begins a new generation. */
    private record Synced(Path path, int generation) {}

    /**
     * The work of {@link #makeDurable} for the log start offset, to run beforehand on any thread.
     */
    DiskWork.Action earlySync(LogState state) {
        int slot = 0;
        while (slot + 1 < state.segments.size()
                && state.segments.get(slot + 1).baseOffset() <= state.logStartOffset()) {
            slot++;
        }
        var next = new Synced(pathOf(state, slot), state.generation.get());
        return () -> {
            if (!next.equals(synced) && isIntact(state.disk, next.path)) {
                sync(state.disk, next.path);
                synced = next;
            }
        };
    }

    private static boolean isIntact(Disk disk, Path path) throws IOException {
        return disk.exists(path) && ProducerSnapshot.isIntact(Checkpoint.readAll(disk, path));
    }

    private static void sync(Disk disk, Path path) throws IOException {
        try (var opened = disk.open(path)) {
            opened.sync();
        }
    }

    /**
     * @param slot the index of the segment that becomes the first
     */
    void makeDurable(LogState state, int slot) throws IOException {
        Path path = pathOf(state, slot);
        if (new Synced(path, state.generation.get()).equals(synced)) {
            return;
        }
        try {
            if (!isIntact(state.disk, path)) {
                // A crash or a full disk has lost the one that was written at the roll.
                ProducerSnapshot.write(state.disk, path, replay(state, slot));
                state.disk.syncDirectory(state.directory);
            }
            sync(state.disk, path);
        } catch (DiskFullException | DamagedLogException e) {
            // Removing the segments is the remedy for both.
            LOG.warn("cannot write {}: {}", path, e.getMessage());
        }
    }

    private static ProducerStates replay(LogState state, int endSlot) throws IOException {
        var producers = new ProducerStates(SharedPool.unlimited());
        int slot = endSlot - 1;
        while (!read(state, slot, producers) && slot > 0) {
            slot--;
        }
        for (Segment segment : state.segments.subList(slot, endSlot)) {
            long appendMs = segment.lastModifiedMs();
            BatchScanner scanner = segment.scanFrom(segment.baseOffset(), segment.sizeBytes());
            while (scanner.next()) {
                if (scanner.header().hasProducerId()) {
                    producers.update(scanner.header(), scanner.marker(), appendMs);
                    producers.commit();
                    producers.transactions().forgetEnds();
                } else if (GapBatch.isGap(scanner.header())) {
                    producers.updateDeletedGap();
                }
            }
            scanner.throwIfFaulty();
        }
        return producers;
    }

    private static boolean read(LogState state, int slot, ProducerStates producers)
            throws IOException {
        Path path = pathOf(state, slot);
        return state.disk.exists(path) && ProducerSnapshot.read(state.disk, path, producers);
    }

    private static Path pathOf(LogState state, int slot) {
        return LogFiles.path(
                state.directory, state.segments.get(slot).baseOffset(), LogFiles.SNAPSHOT);
    }
}
