package io.taffrail.kernel.metadata;

/** A node's role. It is derived from the ID, because Kafka's clients see both roles in one list. */
public enum NodeRole {
    BROKER,
    GATEWAY;

    /** IDs from this one on belong to gateways. */
    public static final int FIRST_GATEWAY_ID = 1000;

    public static NodeRole of(int nodeId) {
        return nodeId >= FIRST_GATEWAY_ID ? GATEWAY : BROKER;
    }
}
