package io.taffrail.gateway.canary;

/** Receives the measurements of the canary. Called on any thread, so it must not block. */
public interface CanaryObserver {

    /** A record was read back after this time. */
    void onArrived(long tookNs);

    /** No record arrived for this additional time. */
    void onUnavailable(long ns);
}
