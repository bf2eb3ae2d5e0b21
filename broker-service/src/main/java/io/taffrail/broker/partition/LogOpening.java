package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a partition's log, with what the last checkpoint knew of it, and says why it cannot be
 * opened. On the partition's loop.
 */
final class LogOpening {

    private static final Logger LOG = LoggerFactory.getLogger(LogOpening.class);
    private static final long RETRY_LEAVING_MS = 10;
    private static final long RETRY_FULL_DISK_MS = 500;

    private final PartitionId id;
    private final LogStore store;
    private final Loop loop;
    private final boolean isNewHere;
    private String toldWhy = "";
    private boolean isOver;

    /** Something that opens the log. */
    interface Attempt {
        void run() throws IOException;
    }

    LogOpening(PartitionId id, LogStore store, Loop loop, boolean isNewHere) {
        this.id = id;
        this.store = store;
        this.loop = loop;
        this.isNewHere = isNewHere;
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
        if (isOver) {
            throw new IOException(id + " is closed");
        }
        PartitionLog log = store.open(id, isNewHere, config, loop);
        // Only restored metadata is behind a log. Its epochs must not be used a second time.
        if (leaderEpoch >= 0
                && log.view().leaderEpochs().latest() > leaderEpoch
                && store.reportsReplicas()) {
            store.raiseDoubt(id);
            throw new LogInDoubtException(id);
        }
        return log;
    }

    /**
     * Has a follower do what it needs the log for, as often as it takes while what is in its way
     * goes by itself. On the loop.
     *
     * @param onBroken told when it will not
     */
    void attempt(Attempt work, Consumer<FollowResult> onBroken) {
        try {
            work.run();
        } catch (LogLeavingException e) {
            loop.schedule(RETRY_LEAVING_MS, () -> attempt(work, onBroken));
        } catch (LogInDoubtException e) {
            // It follows again when the doubt is resolved.
            onBroken.accept(new FollowResult.NotFollowing());
        } catch (DiskFullException e) {
            refusal(e);
            loop.schedule(RETRY_FULL_DISK_MS, () -> attempt(work, onBroken));
        } catch (IOException e) {
            onBroken.accept(new FollowResult.Broken(refusal(e).message()));
        }
    }

    /** What is known to be replicated: by the last view, or else by the last checkpoint. */
    long knownHighWatermark(@Nullable PartitionView before, LogView log) {
        long known = before == null ? store.checkpointedHighWatermark(id) : before.highWatermark();
        return Math.clamp(known, log.logStartOffset(), log.endOffset());
    }

    Rejected refusal(IOException e) {
        String why = String.valueOf(e.getMessage());
        boolean isWorthTelling =
                !(e instanceof LogLeavingException || e instanceof LogInDoubtException)
                        && !why.equals(toldWhy);
        if (isWorthTelling) {
            // Once for each reason: producers try again many times in a second.
            toldWhy = why;
            LOG.error("cannot open the log of {}", id, e);
        }
        return new Rejected(
                e instanceof LogInDoubtException
                        ? Rejection.NOT_LEADER_OR_FOLLOWER
                        : Rejection.KAFKA_STORAGE_ERROR,
                "the log of " + id + " cannot be opened: " + why);
    }

    /** The partition ends here; its log is not opened again. */
    void end() {
        isOver = true;
    }
}
