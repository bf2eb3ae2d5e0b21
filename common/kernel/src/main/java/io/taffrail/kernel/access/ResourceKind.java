package io.taffrail.kernel.access;

/** The ACL resource types, with Kafka's names and codes. */
public enum ResourceKind {
    TOPIC(2),
    GROUP(3),
    CLUSTER(4),
    TRANSACTIONAL_ID(5),
    DELEGATION_TOKEN(6),
    USER(7);

    /** The name of the only resource of type {@link #CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final int code;

    ResourceKind(int code) {
        this.code = code;
    }

    /** The code in requests and stored metadata; it must not change. */
    public int code() {
        return code;
    }

    /**
     * @throws IllegalArgumentException for an unknown code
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
