package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.NameTakenException;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a partition's log with its checkpointed state, and converts failures to errors for clients.
 * Confined to the partition's loop.
 */
final class LogOpening {

    private static final Logger LOG = LoggerFactory.getLogger(LogOpening.class);
    private static final long RETRY_LEAVING_MS = 10;
    private static final long RETRY_NO_ROOM_MS = 500;

    private final PartitionId id;
    private final LogStore store;
    private final Loop loop;
    private final boolean isNewHere;
    private String lastLoggedReason = "";
    private boolean isClosed;
    private boolean isInspecting;

    /** An action that opens the log. */
    interface Attempt {
        void run() throws IOException;
    }

    LogOpening(PartitionId id, LogStore store, Loop loop, boolean isNewHere) {
        this.id = id;
        this.store = store;
        this.loop = loop;
        this.isNewHere = isNewHere;
    }

    /** Whether the log is being recovered or created. If so, {@code retry} runs afterwards. */
    boolean defers(LogConfig config, Runnable retry) {
        return store.prepare(id, config, loop, retry)
                || store.prepareNew(id, isNewHere, config, loop, retry);
    }

    /**
     * @param leaderEpoch the epoch in which this broker leads, or -1
     */
    PartitionLog open(LogConfig config, int leaderEpoch, Consumer<IOException> onFailure)
            throws IOException {
        try {
            return open(config, leaderEpoch);
        } catch (IOException e) {
            onFailure.accept(e);
            throw e;
        }
    }

    private PartitionLog open(LogConfig config, int leaderEpoch) throws IOException {
        if (isClosed) {
            throw new IOException(id + " is closed");
        }
        PartitionLog log = store.open(id, isNewHere, config, loop);
        // A log is ahead of the metadata only if the metadata was restored. Its epochs must not be
        // reused.
        if (leaderEpoch >= 0 && log.view().leaderEpochs().latest() > leaderEpoch) {
            store.raiseDoubt(id);
            throw new LogInDoubtException(id);
        }
        return log;
    }

    /**
     * Runs a follower's action that needs the log, retrying while the failure is transient. Call on
     * the loop.
     *
     * @param onBroken called if the failure is not transient
     */
    void attempt(Attempt work, Consumer<FollowResult> onBroken) {
        try {
            work.run();
        } catch (LogDeletionPendingException e) {
            loop.schedule(RETRY_LEAVING_MS, () -> attempt(work, onBroken));
        } catch (LogInDoubtException e) {
            // The partition resumes following when the doubt is resolved.
            onBroken.accept(new FollowResult.NotFollowing());
        } catch (DiskFullException | NameTakenException e) {
            rejection(e);
            loop.schedule(RETRY_NO_ROOM_MS, () -> attempt(work, onBroken));
        } catch (IOException e) {
            onBroken.accept(new FollowResult.Broken(rejection(e).message()));
        }
    }

    /**
     * Inspects the closed log in the background, and runs the action if retention has to open it.
     */
    void ifExpired(LogConfig config, long nowMs, Runnable action) {
        if (!isInspecting) {
            isInspecting = true;
            store.inBackground(() -> {
                boolean isExpired = mayBeExpired(config, nowMs);
                loop.execute(() -> {
                    isInspecting = false;
                    if (isExpired) {
                        action.run();
                    }
                });
            });
        }
    }

    private boolean mayBeExpired(LogConfig config, long nowMs) {
        try {
            return store.exceedsRetention(id, config, nowMs);
        } catch (IOException | RuntimeException e) {
            // The log was opened or deleted meanwhile, or opening it reports the failure.
            return true;
        }
    }

    /** The high watermark of the previous view or, without one, of the last checkpoint. */
    long knownHighWatermark(@Nullable PartitionView before, LogView log) {
        long known = before == null ? store.checkpointedHighWatermark(id) : before.highWatermark();
        return Math.clamp(known, log.logStartOffset(), log.endOffset());
    }

    void logFailure(IOException e) {
        String why = String.valueOf(e.getMessage());
        boolean shouldLog =
                !(e instanceof LogDeletionPendingException || e instanceof LogInDoubtException)
                        && !why.equals(lastLoggedReason);
        if (shouldLog) {
            // Log each reason once, because producers retry many times per second.
            lastLoggedReason = why;
            LOG.error("cannot open the log of {}", id, e);
        }
    }

    Rejection rejection(IOException e) {
        logFailure(e);
        return new Rejection(
                e instanceof LogInDoubtException
                        ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                        : ErrorCode.KAFKA_STORAGE_ERROR,
                "the log of " + id + " cannot be opened: " + e.getMessage());
    }

    /** Prevents the log from being opened again, because the partition is closed or removed. */
    void end() {
        isClosed = true;
    }
}
