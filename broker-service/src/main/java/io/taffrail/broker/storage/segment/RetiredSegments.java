package io.taffrail.broker.storage.segment;

import io.taffrail.broker.storage.volume.FreeSpace;
import io.taffrail.broker.storage.volume.LogDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Segments that have been removed from their log. Their files are renamed immediately, so that they
 * are not loaded at the next start. They are deleted in the background after {@code
 * file.delete.delay.ms}, but not while a sync or a compaction has pinned them.
 */
public final class RetiredSegments {

    /**
     * A response references the open file until it has been written to the socket. This is the
     * clients' default request timeout.
     */
    private static final long SEND_MS_MAX = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(RetiredSegments.class);

    private final LogDisk disk;
    private final Runnable onRetired;
    private final List<Retired> retired = new ArrayList<>();

    private record Retired(Segment segment, long delayMs, long sinceMs) {}

    /**
     * @param onRetired erases the copies of the records in the journal
     */
    public RetiredSegments(LogDisk disk, Runnable onRetired) {
        this.disk = disk;
        this.onRetired = onRetired;
    }

    public void add(Segment segment, long delayMs, long nowMs) throws IOException {
        segment.renameAsDeleted();
        retired.add(new Retired(segment, delayMs, nowMs));
        onRetired.run();
    }

    /** The delay for readers is skipped while producers are waiting for space. */
    public void deleteDue(long nowMs) {
        deleteDue(Long.MAX_VALUE, nowMs);
    }

    public void deleteDue(long delayMsMax, long nowMs) {
        FreeSpace space = disk.volume().space();
        // A clock that is set back must not keep deleted records on the disk.
        retired.replaceAll(each ->
                each.sinceMs <= nowMs ? each : new Retired(each.segment, each.delayMs, nowMs));
        for (var all = retired.iterator(); all.hasNext(); ) {
            Retired each = all.next();
            long ageMs = space.isLow() ? Long.MAX_VALUE : nowMs - each.sinceMs;
            if ((ageMs >= Math.min(each.delayMs, delayMsMax) || space.isScarce())
                    && !each.segment.isPinned()) {
                boolean isUnused = ageMs >= SEND_MS_MAX || !each.segment.wasServed();
                disk.volume().deletions().execute(() -> delete(each.segment, isUnused));
                if (isUnused) {
                    all.remove();
                }
            }
        }
    }

    private void delete(Segment segment, boolean isUnused) {
        try {
            if (isUnused) {
                segment.closeAndDelete();
            } else {
                segment.deleteRenamed();
            }
        } catch (IOException e) {
            if (!disk.isClosed()) {
                LOG.warn("cannot delete {}: the next start removes it", segment.file().path(), e);
            }
        }
    }

    public void close() throws IOException {
        for (Retired each : retired) {
            each.segment.close();
        }
    }
}
