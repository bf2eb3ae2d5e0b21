package io.taffrail.gateway.clusterclient;

/**
 * The client that commits a group's offsets. The coordinator rejects a member whose partition has
 * moved.
 */
public record Committer(String group, String memberId, int memberEpoch) {
    /** A client that is not a member. */
    public static Committer outside(String group) {
        return new Committer(group, "", -1);
    }

    public boolean isMember() {
        return !memberId.isEmpty();
    }
}
