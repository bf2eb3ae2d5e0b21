package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replica fetcher's interface to a follower partition: returns the fetch position and applies
 * the leader's responses. Callable from any thread; results complete on the partition's loop.
 */
final class FollowerReplication {

    private final Loop loop;
    private final LogOpening opening;
    private final Supplier<@Nullable PartitionLog> log;
    private final PartitionMaintenance.Opener opener;
    private final IntPredicate follows;
    private final FollowerAppends appends;
    private final Runnable publish;

    /**
     * @param log supplies null until the log is opened
     * @param opener returns the log, opening it if necessary
     * @param follows whether the partition follows a leader of that epoch
     * @param publish publishes the current view to readers
     */
    FollowerReplication(
            Loop loop,
            LogOpening opening,
            Supplier<@Nullable PartitionLog> log,
            PartitionMaintenance.Opener opener,
            IntPredicate follows,
            FollowerAppends appends,
            Runnable publish) {
        this.loop = loop;
        this.opening = opening;
        this.log = log;
        this.opener = opener;
        this.follows = follows;
        this.appends = appends;
        this.publish = publish;
    }

    /** Returns the next fetch position, once the log is durable up to it. */
    CompletableFuture<FollowResult> position(int leaderEpoch) {
        var done = new CompletableFuture<FollowResult>();
        loop.execute(() -> attempt(leaderEpoch, done));
        return done;
    }

    private void attempt(int leaderEpoch, CompletableFuture<FollowResult> done) {
        opening.attempt(() -> reportPosition(leaderEpoch, done), done::complete);
    }

    private void reportPosition(int leaderEpoch, CompletableFuture<FollowResult> done)
            throws IOException {
        if (follows.test(leaderEpoch)) {
            if (!opener.defers(() -> attempt(leaderEpoch, done))) {
                appends.reportPosition(opener.open(), done);
            }
        } else {
            done.complete(new FollowResult.NotFollowing());
        }
    }

    /** Applies a response; completes when it is on disk. */
    CompletableFuture<FollowResult> apply(int leaderEpoch, LeaderResponse response) {
        var done = new CompletableFuture<FollowResult>();
        loop.execute(() -> {
            PartitionLog opened = log.get();
            if (opened == null || !follows.test(leaderEpoch)) {
                done.complete(new FollowResult.NotFollowing());
            } else {
                appends.apply(opened, response, done);
                publish.run();
            }
        });
        return done;
    }
}
