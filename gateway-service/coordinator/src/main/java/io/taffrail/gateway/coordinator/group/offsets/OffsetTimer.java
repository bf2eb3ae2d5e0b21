package io.taffrail.gateway.coordinator.group.offsets;

/** Triggers the periodic check for expired offsets. */
public record OffsetTimer() {}
