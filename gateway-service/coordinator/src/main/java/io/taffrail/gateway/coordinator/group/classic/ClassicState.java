package io.taffrail.gateway.coordinator.group.classic;

/**
 * The state of a classic group. Kafka's fifth state, Dead, means that the group does not exist, and
 * appears only in descriptions.
 */
enum ClassicState {
    /** Without members; offsets and the last generation's number may be kept. */
    EMPTY("Empty"),
    /** Members must join or rejoin, and JoinGroup responses are held back. */
    PREPARING_REBALANCE("PreparingRebalance"),
    /** A generation has begun, and waits for its leader's assignments. */
    COMPLETING_REBALANCE("CompletingRebalance"),
    /** Every member has, or can fetch, its assignment. */
    STABLE("Stable");

    private final String wireName;

    ClassicState(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }
}
