package io.taffrail.faults;

import java.util.function.Function;

/** The role of the node that a fault targets. Roles are reassigned in each round. */
enum FaultTarget {
    LEADER("leader", FaultContext::leader),
    FOLLOWER("follower", FaultContext::follower),
    /** The active controller. */
    CONTROLLER("controller", FaultContext::controller),
    GATEWAY("gateway", FaultContext::gateway);

    private final String label;
    private final Function<FaultContext, Node> selector;

    FaultTarget(String label, Function<FaultContext, Node> selector) {
        this.label = label;
        this.selector = selector;
    }

    String label() {
        return label;
    }

    Node in(FaultContext context) {
        return selector.apply(context);
    }
}
