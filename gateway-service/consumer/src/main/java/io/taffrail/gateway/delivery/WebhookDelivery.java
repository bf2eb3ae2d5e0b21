package io.taffrail.gateway.delivery;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;
import io.taffrail.protocol.records.KeyHash;
import org.jspecify.annotations.Nullable;

/**
 * A record that is locked and encoded.
 *
 * @param keyHash of its stored key, if its webhook has targets
 * @param lockedMs a monotonic time, not later than the start of the lock
 */
public record WebhookDelivery(
        Job job,
        WebhookRecordId record,
        @Nullable KeyHash keyHash,
        Message message,
        long lockedMs,
        Reservation memory) {

    public WebhookDelivery(
            Job job, WebhookRecordId record, Message message, long lockedMs, Reservation memory) {
        this(job, record, null, message, lockedMs, memory);
    }
}
