package io.taffrail.kernel.access;

import org.jspecify.annotations.Nullable;

/** The quota types, with Kafka's names. */
public enum QuotaKey {
    PRODUCER_BYTE_RATE("producer_byte_rate", false, true),
    CONSUMER_BYTE_RATE("consumer_byte_rate", false, true),
    /** Thread time, where 100 is one full thread. */
    REQUEST_PERCENTAGE("request_percentage", false, false),
    /** Partitions created or deleted per second. */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", false, false),
    /** Connections opened per second. */
    CONNECTION_CREATION_RATE("connection_creation_rate", true, true);

    private final String wireName;
    private final boolean isOfAddresses;
    private final boolean isInteger;

    QuotaKey(String wireName, boolean isOfAddresses, boolean isInteger) {
        this.wireName = wireName;
        this.isOfAddresses = isOfAddresses;
        this.isInteger = isInteger;
    }

    /** The name in requests and stored metadata; it must not change. */
    public String wireName() {
        return wireName;
    }

    /** Whether it applies to IP addresses instead of users and client IDs. */
    public boolean isOfAddresses() {
        return isOfAddresses;
    }

    /** Whether its value must be an integer. */
    public boolean isInteger() {
        return isInteger;
    }

    /** Null for an unknown name. */
    public static @Nullable QuotaKey of(String wireName) {
        for (QuotaKey key : values()) {
            if (key.wireName.equals(wireName)) {
                return key;
            }
        }
        return null;
    }
}
