package io.taffrail.kernel.access;

/** What ACLs are about, under Kafka's names and numbers. */
public enum ResourceKind {
    TOPIC(2),
    GROUP(3),
    CLUSTER(4),
    TRANSACTIONAL_ID(5),
    DELEGATION_TOKEN(6),
    USER(7);

    /** The name of the only resource of the kind {@link #CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final int code;

    ResourceKind(int code) {
        this.code = code;
    }

    /** As requests and stored metadata have it; never changes. */
    public int code() {
        return code;
    }

    /**
     * @throws IllegalArgumentException for a number that is none of them
     */
    public static ResourceKind of(int code) {
        for (ResourceKind kind : values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown resource type " + code);
    }
}
