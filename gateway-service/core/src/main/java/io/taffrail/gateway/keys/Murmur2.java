package io.taffrail.gateway.keys;

import org.apache.kafka.common.utils.Utils;

/** Partitions keys with the hash of Kafka's Java client, so that every API chooses alike. */
public final class Murmur2 {

    private Murmur2() {}

    /** The key's partition among {@code partitionCount} partitions. */
    public static int partition(byte[] key, int partitionCount) {
        return hash(key) % partitionCount;
    }

    /** The 31 bits of the hash that determine a key's partition. */
    public static int hash(byte[] key) {
        return Utils.toPositive(Utils.murmur2(key));
    }
}
