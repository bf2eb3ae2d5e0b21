package io.taffrail.kernel.access;

import java.util.EnumSet;
import java.util.Set;

/** The operations on a resource, with Kafka's names and codes. */
public enum Operation {
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14),
    TWO_PHASE_COMMIT(15);

    private final int code;

    Operation(int code) {
        this.code = code;
    }

    /** The code in requests and stored metadata. It must never change. */
    public int code() {
        return code;
    }

    /**
     * @throws IllegalArgumentException if the code is unknown
     */
    public static Operation of(int code) {
        for (Operation operation : values()) {
            if (operation.code == code) {
                return operation;
            }
        }
        throw new IllegalArgumentException("unknown operation " + code);
    }

    /** The operations whose permission implies this one. For example, READ implies DESCRIBE. */
    Set<Operation> impliedBy() {
        return switch (this) {
            case DESCRIBE -> EnumSet.of(DESCRIBE, READ, WRITE, DELETE, ALTER, ALL);
            case DESCRIBE_CONFIGS -> EnumSet.of(DESCRIBE_CONFIGS, ALTER_CONFIGS, ALL);
            default -> EnumSet.of(this, ALL);
        };
    }
}
