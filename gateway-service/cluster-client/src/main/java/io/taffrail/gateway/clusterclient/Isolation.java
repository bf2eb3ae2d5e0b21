package io.taffrail.gateway.clusterclient;

import org.jspecify.annotations.Nullable;

/** What a reader sees of transactions: Kafka's {@code isolation.level}. */
public enum Isolation {

    /**
     * Records of committed transactions and non-transactional records. Records are delivered in log
     * order, so none after the start of the first open transaction are visible.
     */
    COMMITTED("committed", (byte) 1),

    /** All replicated records, including those of open and aborted transactions. */
    UNCOMMITTED("uncommitted", (byte) 0);

    /** The valid names, for error messages. */
    public static final String NAMES = "committed or uncommitted";

    private final String label;
    private final byte code;

    Isolation(String label, byte code) {
        this.label = label;
        this.code = code;
    }

    /** Returns the level with that name in the HTTP API, or null. */
    public static @Nullable Isolation parse(String text) {
        for (Isolation each : values()) {
            if (each.label.equals(text)) {
                return each;
            }
        }
        return null;
    }

    /** Its name in the HTTP API. */
    public String label() {
        return label;
    }

    /** Its value in Kafka requests. */
    public byte code() {
        return code;
    }
}
