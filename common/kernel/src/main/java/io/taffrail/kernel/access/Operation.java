package io.taffrail.kernel.access;

import java.util.EnumSet;
import java.util.Set;

/** What can be done with a resource, under Kafka's names and numbers. */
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

    /** As requests and stored metadata have it; never changes. */
    public int code() {
        return code;
    }

    /**
     * @throws IllegalArgumentException for a number that is none of them
     */
    public static Operation of(int code) {
        for (Operation operation : values()) {
            if (operation.code == code) {
                return operation;
            }
        }
        throw new IllegalArgumentException("unknown operation " + code);
    }

    /** A user who may do one of these may do this as well: to read a topic is to know of it. */
    Set<Operation> impliedBy() {
        return switch (this) {
            case DESCRIBE -> EnumSet.of(DESCRIBE, READ, WRITE, DELETE, ALTER, ALL);
            case DESCRIBE_CONFIGS -> EnumSet.of(DESCRIBE_CONFIGS, ALTER_CONFIGS, ALL);
            default -> EnumSet.of(this, ALL);
        };
    }
}
