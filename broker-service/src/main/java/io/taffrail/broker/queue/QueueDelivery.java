package io.taffrail.broker.queue;

import io.taffrail.broker.queue.state.Acquisition;
import io.taffrail.kernel.disk.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The records that a fetch has locked in one partition, and the batches that contain them. */
public record QueueDelivery(Acquisition acquired, List<Region> regions) {

    /** Whole batches that are adjacent in a file. */
    public record Region(ReadableFile file, long position, int sizeBytes) {

        public ByteBuffer read() throws IOException {
            return file.bytes(position, sizeBytes);
        }
    }

    public int sizeBytes() {
        return regions.stream().mapToInt(Region::sizeBytes).sum();
    }

    void add(Region next) {
        Region last = regions.isEmpty() ? null : regions.getLast();
        if (last != null
                && last.file == next.file
                && last.position + last.sizeBytes == next.position) {
            regions.set(
                    regions.size() - 1,
                    new Region(last.file, last.position, last.sizeBytes + next.sizeBytes));
        } else {
            regions.add(next);
        }
    }
}
