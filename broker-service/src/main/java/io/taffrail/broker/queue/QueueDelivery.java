package io.taffrail.broker.queue;

import io.taffrail.broker.queue.state.Acquisition;
import io.taffrail.kernel.disk.AppendFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The records that a fetch has locked in one partition, and the batches that contain them. */
public record QueueDelivery(Acquisition acquired, List<Region> regions) {

    /** Whole batches that are adjacent in a file. */
    public record Region(AppendFile file, long position, int sizeBytes) {

        public ByteBuffer read() throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
            if (file.read(bytes, position) < sizeBytes) {
                throw new IOException(file.path() + " ends before byte " + (position + sizeBytes));
            }
            return bytes.flip();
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
