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
     * @param named the epoch in the request; negative if unspecified
     */
    public static EpochComparison of(int known, int named) {
        if (known < 0) {
            return NOT_SERVING;
        }
        if (named >= 0 && named < known) {
            return FENCED;
        }
        return named > known ? UNKNOWN : CURRENT;
    }
}
