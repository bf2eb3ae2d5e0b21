package io.taffrail.gateway.delivery;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;

/**
 * A record that is locked and encoded.
 *
 * @param keyHash the upper half of the hash of its stored key; 0 without targets
 * @param isKeyEncoded whether that key has a schema, and is not the text that selects its target
 * @param lockedMs a monotonic time, not later than the start of the lock
 */
public record WebhookDelivery(
        Job job,
        WebhookRecordId record,
        long keyHash,
        boolean isKeyEncoded,
        Message message,
        long lockedMs,
        Reservation memory) {

    public WebhookDelivery(
            Job job, WebhookRecordId record, Message message, long lockedMs, Reservation memory) {
        this(job, record, 0, false, message, lockedMs, memory);
    }

    public KeyPlace place() {
        return new KeyPlace(record.partition(), keyHash);
    }
}
