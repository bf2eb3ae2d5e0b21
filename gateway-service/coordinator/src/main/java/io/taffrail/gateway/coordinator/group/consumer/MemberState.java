package io.taffrail.gateway.coordinator.group.consumer;

/** The state of a member's reconciliation with its target assignment (KIP-848). */
public enum MemberState {
    /** It has the target assignment of its epoch. */
    STABLE(0),
    /** It must revoke partitions, and has not acknowledged that yet. */
    UNREVOKED_PARTITIONS(1),
    /** It waits for partitions that other members must revoke. */
    UNRELEASED_PARTITIONS(2);

    private final byte code;

    MemberState(int code) {
        this.code = (byte) code;
    }

    /** The value in the log. */
    public byte code() {
        return code;
    }

    /**
     * @throws IllegalArgumentException for a code from a newer version
     */
    public static MemberState of(byte code) {
        for (MemberState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        throw new IllegalArgumentException(
                "unknown member state "
                        + code
                        + ", expected 0 to 2: it was written by a newer version");
    }
}
