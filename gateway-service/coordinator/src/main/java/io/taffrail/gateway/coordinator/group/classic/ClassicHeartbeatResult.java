package io.taffrail.gateway.coordinator.group.classic;

/** The response to a heartbeat that requires no action. */
public enum ClassicHeartbeatResult {
    AND_WELL
}
