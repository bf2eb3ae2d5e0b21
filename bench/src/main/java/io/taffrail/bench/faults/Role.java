package io.taffrail.bench.faults;

import java.util.function.Function;

/** The role of the node that a fault targets. Roles are reassigned in each round. */
enum Role {
    LEADER("leader", FaultContext::leader),
    FOLLOWER("follower", FaultContext::follower),
    /** The active controller. */
    CONTROLLER("controller", FaultContext::controller),
    GATEWAY("gateway", FaultContext::gateway);

    private final String word;
    private final Function<FaultContext, Node> player;

    Role(String word, Function<FaultContext, Node> player) {
        this.word = word;
        this.player = player;
    }

    String word() {
        return word;
    }

    Node in(FaultContext context) {
        return player.apply(context);
    }
}
