package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The log file of a segment, opened at its first use under whatever name it has by then. Any
 * thread.
 */
final class SegmentFile {

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;
    private volatile @Nullable AppendFile file;
    private String suffix;
    private boolean isDeleted;
    private boolean isClosed;

    /**
     * @param suffix follows the usual name
     */
    SegmentFile(Disk disk, Path directory, long baseOffset, String suffix) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.suffix = suffix;
    }

    private Path path(String withSuffix) {
        return LogFiles.path(directory, baseOffset, LogFiles.LOG + withSuffix);
    }

    @Nullable AppendFile ifOpen() {
        return file;
    }

    AppendFile open() throws IOException {
        AppendFile opened = file;
        return opened != null ? opened : openOnce();
    }

    private synchronized AppendFile openOnce() throws IOException {
        AppendFile opened = file;
        if (opened == null) {
            if (isDeleted) {
                // Opening would make a new one, which the next start would take for the log's.
                throw new NoSuchFileException(path("").toString());
            }
            opened = disk.open(path(suffix));
            file = opened;
        }
        return opened;
    }

    /** Returns the new suffix. */
    synchronized String renameAsDeleted() throws IOException {
        String name = LogFiles.DELETED;
        for (int i = 1; disk.exists(path(name)); i++) {
            // Compactions can take away several that began at the same offset.
            name = "." + i + LogFiles.DELETED;
        }
        if (disk.exists(path(""))) {
            disk.rename(path(""), path(name));
        }
        suffix = name;
        return name;
    }

    /** False if it was deleted before. */
    synchronized boolean delete() throws IOException {
        if (isDeleted) {
            return false;
        }
        isDeleted = true;
        disk.delete(path(suffix));
        return true;
    }

    synchronized void settle() throws IOException {
        AppendFile opened = file;
        if (opened != null && !isDeleted && !isClosed) {
            opened.sync();
        }
    }

    synchronized void close() throws IOException {
        isClosed = true;
        AppendFile opened = file;
        if (opened != null) {
            opened.close();
        }
    }
}
