package io.taffrail.broker.partition;

import io.taffrail.broker.replication.ReplicaPosition;

/** The result of applying a leader's response, which determines when the follower fetches again. */
public sealed interface FollowResult {

    /** The response is on disk; continue from this position. */
    record UpTo(ReplicaPosition next) implements FollowResult {}

    /** The response could not be used; retry from this position after a delay. */
    record TryLater(ReplicaPosition next, String why) implements FollowResult {}

    /** This broker is not yet, or no longer, a follower in that epoch. */
    record NotFollowing() implements FollowResult {}

    /** The log is no longer writable. */
    record Broken(String why) implements FollowResult {}
}
