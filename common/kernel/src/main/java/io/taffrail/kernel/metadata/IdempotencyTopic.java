package io.taffrail.kernel.metadata;

/**
 * The topic in which gateways keep the idempotency keys of HTTP requests, each with where its
 * records are. One gateway at a time writes to a partition of it, under the partition's
 * transactional id or one of its spares.
 */
public final class IdempotencyTopic {

    public static final String NAME = "__idempotency_keys";

    /**
     * How many partitions it is created with. Each has one transaction at a time, which the
     * requests of its keys share.
     */
    public static final int PARTITIONS = 4;

    /** For how long a key is kept, unless the topic's {@code retention.ms} is changed. */
    public static final long RETENTION_MS = 24 * 3_600_000L;

    private IdempotencyTopic() {}

    /** Its coordinator is the gateway that writes to the partition. */
    public static String transactionalId(int partition) {
        return "taffrail-idempotency-" + partition;
    }
}
