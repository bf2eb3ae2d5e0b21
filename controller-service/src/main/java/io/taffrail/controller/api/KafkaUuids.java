package io.taffrail.controller.api;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts between the kernel's ids and those of Kafka's messages, which have the same bits. */
final class KafkaUuids {

    private KafkaUuids() {}

    static Uuid wire(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static UUID kernel(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
