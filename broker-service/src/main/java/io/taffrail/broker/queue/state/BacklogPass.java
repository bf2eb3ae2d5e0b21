package io.taffrail.broker.queue.state;

import io.taffrail.broker.queue.state.Backlogs.Backlog;
import io.taffrail.protocol.records.KeyHash;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stretch of the log again for a key that has run out of tracked records. Every backlog
 * that starts in the stretch advances with it, so keys that recover together share their reads.
 * Nothing else may use the state before {@link #end}.
 */
public final class BacklogPass {

    private final Runs runs;
    private final Backlog first;
    private final long startOffset;
    private final long frontier;

    /** They have a record for which there is no room, and start there. */
    private final Set<Backlog> stopped = new HashSet<>();

    private long position;
    private int spareRecords;

    /**
     * @param spareRecords how many records it may track beyond the next one of each key
     */
    BacklogPass(Runs runs, Backlog first, long frontier, int spareRecords) {
        this.runs = runs;
        this.first = first;
        this.startOffset = first.startOffset;
        this.position = startOffset;
        this.frontier = frontier;
        this.spareRecords = spareRecords;
    }

    public long position() {
        return position;
    }

    public boolean wantsMore() {
        return position < frontier && !isStopped(first);
    }

    private boolean isStopped(Backlog backlog) {
        return stopped.contains(backlog);
    }

    /** Call in offset order, for each record that the queue would deliver. */
    public void onRecord(long offset, @Nullable KeyHash key) {
        if (offset < position || offset >= frontier) {
            return;
        }
        position = offset + 1;
        Backlog backlog = key == null ? null : runs.backlogs.of(key.high());
        if (backlog == null
                || backlog.startOffset < startOffset
                || backlog.startOffset > offset
                || isStopped(backlog)
                || runs.at(offset) != null) {
            return;
        }
        if (!runs.hasKey(backlog.key) || (runs.hasRoomFor(backlog.key) && spareRecords-- > 0)) {
            runs.addFromBacklog(offset, backlog.key);
            runs.backlogs.count(backlog, -1);
        } else {
            stopped.add(backlog);
            runs.backlogs.advance(backlog, offset, frontier);
        }
    }

    /** The log has no further record before this offset. */
    public void skipTo(long offset) {
        position = Math.clamp(offset, position, frontier);
    }

    public void end() {
        for (Backlog backlog : runs.backlogs.startingIn(startOffset, position)) {
            if (!isStopped(backlog)) {
                runs.backlogs.advance(backlog, position, frontier);
            }
        }
    }
}
