package io.taffrail.bench.capacity;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;

/** Measures the cheapest durable write on a disk: overwriting one block of an existing file. */
final class DiskFloor {
    private static final int BLOCK_BYTES = 4096;
    private static final int WRITES = 1001;

    private DiskFloor() {}

    /** The lower median of a buffered write with fdatasync and a direct, synchronous write. */
    static double medianUs(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "floor", null);
        try (FileChannel buffered = FileChannel.open(file, WRITE)) {
            // The first pass allocates the blocks.
            var unused = medianUs(buffered, true);
            double bufferedUs = medianUs(buffered, true);
            try (FileChannel direct = FileChannel.open(file, WRITE, DSYNC, direct())) {
                return Math.min(bufferedUs, medianUs(direct, false));
            }
        } finally {
            Files.delete(file);
        }
    }

    /** Uses reflection, because the compiler warns about every reference to this option's class. */
    private static OpenOption direct() throws IOException {
        try {
            Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            return (OpenOption) options.getField("DIRECT").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IOException("this JVM has no direct I/O", e);
        }
    }

    private static double medianUs(FileChannel file, boolean needsSync) throws IOException {
        ByteBuffer block = ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
        var tookNs = new long[WRITES];
        for (int i = 0; i < WRITES; i++) {
            long beganNs = System.nanoTime();
            file.write(
                    block.clear().putLong(0, beganNs).limit(BLOCK_BYTES), (long) i * BLOCK_BYTES);
            if (needsSync) {
                file.force(false);
            }
            tookNs[i] = System.nanoTime() - beganNs;
        }
        Arrays.sort(tookNs);
        return tookNs[WRITES / 2] / 1000.0;
    }
}
