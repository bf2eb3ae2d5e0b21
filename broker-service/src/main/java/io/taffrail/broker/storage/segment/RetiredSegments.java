package io.taffrail.broker.storage.segment;

import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Segments that have left their log. Their files are renamed at once, so that no start takes them
 * for the log's. They are deleted after {@code file.delete.delay.ms}, but not while a sync or a
 * compaction has pinned them.
 */
public final class RetiredSegments {

    /**
     * A response refers to the open file until its socket has taken it. Clients give up on a
     * request after this time by default.
     */
    private static final long SEND_MS_MAX = 30_000;

    private final List<Retired> retired = new ArrayList<>();

    private record Retired(Segment segment, long delayMs, long sinceMs) {}

    public void add(Segment segment, long delayMs, long nowMs) throws IOException {
        try {
            segment.renameAsDeleted();
        } catch (IOException e) {
            if (!DiskFullException.isLackOfSpace(e)) {
                throw e;
            }
            // A longer name may need another directory block.
            segment.deleteRenamed();
        }
        retired.add(new Retired(segment, delayMs, nowMs));
    }

    public void deleteDue(long nowMs) throws IOException {
        for (var all = retired.iterator(); all.hasNext(); ) {
            Retired each = all.next();
            long ageMs = nowMs - each.sinceMs;
            if (ageMs >= each.delayMs && !each.segment.isPinned()) {
                each.segment.deleteRenamed();
                if (ageMs >= SEND_MS_MAX || !each.segment.wasServed()) {
                    each.segment.close();
                    all.remove();
                }
            }
        }
    }

    public void close() throws IOException {
        for (Retired each : retired) {
            each.segment.close();
        }
    }
}
