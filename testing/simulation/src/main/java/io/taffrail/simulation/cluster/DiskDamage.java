package io.taffrail.simulation.cluster;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;

/** Flips a bit of a record on the disk of a stopped broker. */
public final class DiskDamage {

    private DiskDamage() {}

    /**
     * Flips a bit in the records of a batch. Headers are spared, because a damaged header at the
     * end of a log would prevent it from opening. Only replicated records are damaged, because
     * others were never acknowledged.
     *
     * @return whether there was a record to damage
     */
    static boolean corrupt(SimDisk disk, Random random, IntToLongFunction committed) {
        List<Path> logs =
                disk.allFiles().stream()
                        .filter(path -> path.toString().endsWith(".log"))
                        .filter(path ->
                                path.toString().contains(ClusterChecker.TOPIC + "-")
                                        && !path.toString().contains("dlq."))
                        .toList();
        if (logs.isEmpty()) {
            return false;
        }
        Path file = logs.get(random.nextInt(logs.size()));
        return corrupt(disk, random, file, committed.applyAsLong(partitionOf(file)));
    }

    /** Flips a bit in a record of one segment, below the given offset. */
    public static boolean corrupt(SimDisk disk, Random random, Path file, long upToOffset) {
        try {
            List<int[]> bodies = bodies(disk, file, upToOffset);
            if (bodies.isEmpty()) {
                return false;
            }
            int[] body = bodies.get(random.nextInt(bodies.size()));
            disk.flipBit(file, body[0] + random.nextInt(body[1]), random.nextInt(8));
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int partitionOf(Path file) {
        String directory = String.valueOf(file.getParent());
        return Integer.parseInt(directory.substring(directory.lastIndexOf('-') + 1));
    }

    /** The position and length of the records of each batch. */
    private static List<int[]> bodies(SimDisk disk, Path file, long upToOffset) throws IOException {
        var bodies = new ArrayList<int[]>();
        ByteBuffer all = ByteBuffer.allocate((int) disk.size(file));
        try (var opened = disk.open(file)) {
            opened.read(all, 0);
        }
        var header = new BatchHeader();
        for (int at = 0; at + BatchHeader.SIZE_BYTES <= all.limit(); at += header.sizeInBytes()) {
            if (header.wrap(all, at).nextOffset() > upToOffset
                    || at + header.sizeInBytes() > all.limit()) {
                break;
            }
            bodies.add(
                    new int[] {
                        at + BatchHeader.SIZE_BYTES, header.sizeInBytes() - BatchHeader.SIZE_BYTES
                    });
        }
        // Compaction leaves batches without records.
        bodies.removeIf(body -> body[1] == 0);
        return bodies;
    }
}
