package io.taffrail.broker.replication;

/** Compares the leader epoch of a request with the one that this broker knows (KIP-320). */
public enum EpochComparison {
    CURRENT,
    /** This broker knows a later leader epoch than the caller. */
    FENCED,
    /** The caller knows a later leader epoch than this broker. */
    UNKNOWN,
    /** This broker cannot serve the partition. */
    NOT_SERVING;

    /**
     * @param known this broker's leader epoch; negative if it does not serve the partition
     * @param requested the epoch in the request; negative if unspecified
     */
    public static EpochComparison of(int known, int requested) {
        if (known < 0) {
            return NOT_SERVING;
        }
        if (requested >= 0 && requested < known) {
            return FENCED;
        }
        return requested > known ? UNKNOWN : CURRENT;
    }
}
