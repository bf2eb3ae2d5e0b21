package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file that names a frame which was complete. Without it, a damaged last frame looks like one
 * that was never written. It is not synced: it is exact after a kill, and an older value is still
 * true after a power loss. Guarded by the journal's lock.
 */
final class LastFrame implements Closeable {
    private static final String FILE = "last-frame";

    private final Volume disk;
    private final Path path;
    private final ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    private @Nullable AppendFile file;

    LastFrame(Volume disk, Path journal) {
        this.disk = disk;
        this.path = journal.resolve(FILE);
    }

    /** Creates the file, so that {@link #write} needs no space. */
    void open() throws IOException {
        if (file == null) {
            AppendFile opened = disk.openForRecords(path);
            try {
                opened.truncate(0);
                opened.append(ByteBuffer.allocate(bytes.capacity()));
            } catch (IOException e) {
                opened.close();
                throw e;
            }
            file = opened;
        }
    }

    /** Call after {@link #open}, when the frame is durable. */
    void write(long sequence) throws IOException {
        if (file != null) {
            file.overwrite(bytes.clear().putLong(sequence).putLong(~sequence).flip(), 0);
        }
    }

    /** The sequence in that journal's file, or 0 if it has no valid one. */
    static long read(Disk disk, Path journal) throws IOException {
        if (!disk.exists(journal.resolve(FILE))) {
            return 0;
        }
        ByteBuffer found = ByteBuffer.allocate(2 * Long.BYTES);
        try (AppendFile opened = disk.open(journal.resolve(FILE))) {
            opened.read(found, 0);
        }
        return found.getLong(0) == ~found.getLong(Long.BYTES) ? found.getLong(0) : 0;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
