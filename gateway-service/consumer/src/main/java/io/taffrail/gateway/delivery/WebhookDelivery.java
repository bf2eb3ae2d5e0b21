package io.taffrail.gateway.delivery;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;

/**
 * A record that is locked and encoded.
 *
 * @param lockedMs a monotonic time, not later than the start of the lock
 */
public record WebhookDelivery(
        Job job, WebhookRecordId record, Message message, long lockedMs, Reservation memory) {}
