package io.taffrail.protocol.api;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts topic ids between Java's and Kafka's UUID classes, which hold the same 128 bits. */
public final class WireIds {

    private WireIds() {}

    public static Uuid wire(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static UUID java(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
