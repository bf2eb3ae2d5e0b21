package io.taffrail.gateway.delivery;

import io.taffrail.gateway.delivery.DeliveryMemory.Priority;
import java.util.List;

/** Sends and settles a webhook's locked records. Used by one thread. */
public interface Dispatch {

    /** Whether all requests are slowed down, because the endpoint is unavailable. */
    boolean isSlowed();

    /** No record is sent before this time. */
    long notBeforeMs();

    /** How many additional records to lock now. */
    int wanted();

    Priority priority();

    void add(List<WebhookDelivery> deliveries);

    /** Starts the requests that may start now. */
    void dispatch();

    /** Returns the records whose locks are too old for a request. */
    void returnExpiring();

    /** Returns all records that have not been sent. */
    void returnWaiting();

    /** Returns the records of cancelled requests. No result may be passed afterwards. */
    void returnInFlight();
}
