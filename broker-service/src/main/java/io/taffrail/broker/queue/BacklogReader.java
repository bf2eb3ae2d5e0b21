package io.taffrail.broker.queue;

import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.broker.tier.RemoteStorageException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Paces the passes over the backlogs of a queue's keys. They are short, and their failures do not
 * fail a fetch, so that the other keys continue.
 */
final class BacklogReader {

    private static final long PAUSE_MS = 2;
    private static final long DOWNLOAD_PAUSE_MS = 50;
    private static final long FAILURE_PAUSE_MS = 1_000;

    private final Queue queue;
    private long nextMs = Long.MIN_VALUE;
    private @Nullable String problem;

    BacklogReader(Queue queue) {
        this.queue = queue;
    }

    /** Makes a pass if one is due. */
    void advance(long nowMs) {
        if (!queue.state().hasDueBacklog()) {
            problem = null;
        } else if (nowMs >= nextMs) {
            nextMs = nowMs + pass();
        }
    }

    /** The earliest time of the next pass. */
    long nextMs(long nowMs) {
        return Math.max(nextMs, nowMs);
    }

    private long pass() {
        QueueScan scan = queue.scan(queue.cachedLog());
        try {
            scan.readBacklogs();
            problem = null;
        } catch (ColdReadException e) {
            // The next pass begins at the other end, which may be cached.
        } catch (NotCachedException e) {
            queue.requestDownload(scan.failedOffset());
            return DOWNLOAD_PAUSE_MS;
        } catch (IOException e) {
            problem = queue.onUnreadable(e).message();
            if (e instanceof RemoteStorageException remote && !remote.isPermanent()) {
                queue.requestDownload(scan.failedOffset());
            }
            return FAILURE_PAUSE_MS;
        }
        return PAUSE_MS;
    }

    @Nullable String problem() {
        return problem;
    }
}
