package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.volume.FreeSpace;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A segment that is written completely before it replaces others. Until then it has temporary file
 * names, which are deleted at startup.
 */
public final class NewSegment implements KeptRecords.Target {

    // The suffixes differ, so that a compaction and a repair never write to the same file.
    static final String OF_COMPACTION = LogFiles.TEMPORARY;
    public static final String OF_REPAIR = ".repair" + LogFiles.TEMPORARY;

    /** Beyond this, the kernel might start to write the output itself, all at once. */
    private static final long UNWRITTEN_BYTES_MAX = 8 << 20;

    private final LogDisk disk;
    private final String suffix;
    private final boolean isInternal;
    private final Segment segment;
    private final int indexIntervalBytes;
    private final ByteBuffer buffer;
    private final BatchHeader header = new BatchHeader();

    /**
     * Whether the files were adopted or dropped. A stopping compactor races with the loop for them.
     */
    private boolean isTaken;

    /**
     * @param suffix appended to the regular file names
     * @param buffer the write buffer
     */
    public NewSegment(
            LogDisk disk,
            Path directory,
            long baseOffset,
            String suffix,
            int indexIntervalBytes,
            ByteBuffer buffer)
            throws IOException {
        this.disk = disk;
        this.suffix = suffix;
        this.isInternal = PartitionName.isOfStateTopic(directory);
        this.indexIntervalBytes = indexIntervalBytes;
        this.buffer = buffer.clear();
        this.segment = Segment.temporary(disk, directory, baseOffset, suffix);
    }

    @Override
    public void add(ByteBuffer batch) throws IOException {
        if (segment.sizeBytes() + batch.remaining() > Integer.MAX_VALUE) {
            throw new IOException(
                    segment.pathOf(LogFiles.LOG) + " would exceed the maximum segment size");
        }
        header.wrap(batch, batch.position());
        int sizeBytes = batch.remaining();
        if (sizeBytes > buffer.remaining()) {
            flush();
        }
        if (sizeBytes > buffer.remaining()) {
            write(batch);
        } else {
            buffer.put(batch.duplicate());
        }
        segment.added(
                header.baseOffset(),
                sizeBytes,
                header.maxTimestamp(),
                header.lastOffset(),
                indexIntervalBytes);
    }

    /** Copies an index of aborted transactions, whose markers this segment has too. */
    void addAborted(AbortedIndex source) throws IOException {
        source.copyTo(segment.temporaryAborted(suffix));
    }

    private void flush() throws IOException {
        write(buffer.flip());
        buffer.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        FreeSpace space = disk.volume().space();
        if (!isInternal) {
            space.admit(FreeSpace.Writer.REWRITE, bytes.remaining());
        } else if (Math.max(segment.sizeBytes(), bytes.remaining()) > space.stateSegmentBytes()) {
            // A small one never waits, so that commits can recover from a burst that filled the
            // disk.
            space.admit(FreeSpace.Writer.STATE_REWRITE, bytes.remaining());
        }
        segment.write(new ByteBuffer[] {bytes}, 1);
        if (segment.unwrittenBytes() > UNWRITTEN_BYTES_MAX) {
            segment.writeOut();
        }
    }

    /** Flushes the buffer, syncs the files and closes them. */
    public void finish() throws IOException {
        flush();
        segment.seal();
        segment.writeOut();
        for (AppendFile file : segment.filesToSync()) {
            segment.scheduler().run(segment.unwrittenBytes(), file::sync);
        }
        segment.close();
    }

    /** Deletes the written files, on a best-effort basis. */
    public void drop() throws IOException {
        synchronized (this) {
            if (isTaken) {
                return;
            }
            isTaken = true;
        }
        segment.close();
        try {
            for (String kind : LogFiles.OF_SEGMENT) {
                disk.deleteGradually(pathOf(kind));
            }
        } catch (IOException e) {
            // The log is closed, or its disk has failed. Opening the log removes the files.
        }
    }

    /** The temporary path of the file of that type. */
    public Path pathOf(String kind) {
        return segment.pathOf(kind + suffix);
    }

    public long baseOffset() {
        return segment.baseOffset();
    }

    public long sizeBytes() {
        return segment.sizeBytes();
    }

    /**
     * Renames the log file, and hands the files over to the log; null if they have been dropped.
     */
    public synchronized @Nullable Segment adoptAt(Path logFile) throws IOException {
        if (isTaken) {
            return null;
        }
        disk.rename(pathOf(LogFiles.LOG), logFile);
        isTaken = true;
        return segment.reopenAt(logFile);
    }
}
