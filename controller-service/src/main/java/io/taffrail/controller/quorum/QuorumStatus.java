package io.taffrail.controller.quorum;

import java.util.List;

/**
 * The status of the metadata log as seen by one controller. Entry indexes start at 1.
 *
 * @param leaderId the leader's id, or -1 if there is none
 * @param term the Raft term, which increases with each election
 * @param appliedIndex the last committed entry that this controller has applied
 * @param voters all voting controllers
 */
public record QuorumStatus(int leaderId, long term, long appliedIndex, List<Voter> voters) {

    public static final long UNKNOWN = -1;

    public QuorumStatus {
        voters = List.copyOf(voters);
    }

    /**
     * @param host the host on which it listens for other controllers
     * @param port its port; 0 for a single controller that opens none
     * @param lastIndex the last entry that it is known to have, or {@link #UNKNOWN}; the leader
     *     knows this for all its followers, other controllers only for themselves
     * @param silentMs the time since the leader last had contact with it; 0 for the reporting
     *     controller, or {@link #UNKNOWN}
     */
    public record Voter(int id, String host, int port, long lastIndex, long silentMs) {}
}
