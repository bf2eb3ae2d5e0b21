package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The replicated log of commands. A command is decided only when it is applied, because only then
 * are the preceding commands known.
 */
public interface MetadataLog extends AutoCloseable {

    /** Adds a listener. Call it before {@link #start}, so that the listener misses nothing. */
    void listen(Listener listener);

    /** Recovers the log from disk and joins the quorum. */
    void start() throws IOException;

    /** The state after the last applied command. Thread-safe. */
    MetadataImage image();

    /**
     * Whether this controller is the leader, has applied all entries of earlier terms, and has
     * raised older metadata to a supported level.
     */
    boolean isLeader();

    /** The id of the leader as known to this controller, or -1. */
    int leaderId();

    /** The status of the quorum, for operators. Thread-safe. */
    QuorumStatus quorum();

    /**
     * The previous leader, if this controller leads and has had no response from it. Thread-safe.
     */
    default Optional<Predecessor> predecessor() {
        return Optional.empty();
    }

    /**
     * Forgets a controller that is no longer a voter. Thread-safe.
     *
     * @return whether this controller remembered it as a voter, which a restart may also end
     */
    default boolean forgetVoter(int id) {
        return false;
    }

    /**
     * Logs and decides a command. The future never fails: a controller that is not the leader
     * rejects with {@code NOT_CONTROLLER}, and an unknown outcome is also reported as a rejection.
     *
     * @param principal the requester
     */
    CompletableFuture<CommandReply> propose(ControllerCommand command, String principal);

    /**
     * Changes the voters. Like {@link #propose}, the future never fails. It completes only after a
     * new voter has caught up.
     *
     * @param principal the requester
     */
    CompletableFuture<CommandReply> changeVoters(VoterChange change, String principal);

    /**
     * Transfers leadership if possible, and waits for a limited time. Call it before stopping,
     * while the others can still reach this controller. Never fails: without a transfer, the others
     * elect a leader.
     */
    void resign();

    /** Writes a snapshot and stops. */
    @Override
    void close() throws IOException;

    /**
     * Receives entries and snapshots in log order, on the thread that applies the log. Leadership
     * changes arrive on any thread. All methods must return quickly.
     */
    interface Listener {

        /** Called for every decided command, even if it produced no events. */
        void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after);

        /**
         * Called when a snapshot replaces the state: at startup, or when this controller is far
         * behind.
         */
        void onSnapshot(MetadataImage image);

        /** Called when this controller gains or loses leadership. */
        void onLeadership(boolean isLeader);
    }
}
