package io.taffrail.kernel.metadata;

/**
 * The topic in which gateways store the idempotency keys of HTTP requests, each with the location
 * of its records. One gateway at a time writes to a partition, under the partition's transactional
 * ID or one of its spares.
 */
public final class IdempotencyTopic {

    public static final String NAME = "__idempotency_keys";

    /** The partitions in a cluster. Each has one write at a time, shared by its keys. */
    public static final int PARTITIONS = 4;

    /** How long a key is retained, unless the topic's {@code retention.ms} is changed. */
    public static final long RETENTION_MS = 24 * 3_600_000L;

    /** The key of a claim is a producer's id and epoch. That of an entry has 16 bytes. */
    public static final int CLAIM_KEY_BYTES = Long.BYTES + Short.BYTES;

    private IdempotencyTopic() {}

    /**
     * The initial number of partitions. A single node gets one: fewer, larger writes raise its
     * throughput, and no other gateway could share the work.
     */
    public static int partitionsFor(int replicationFactor) {
        return replicationFactor == 1 ? 1 : PARTITIONS;
    }

    /** The coordinator of this ID is the gateway that writes to the partition. */
    public static String transactionalId(int partition) {
        return "taffrail-idempotency-" + partition;
    }
}
