package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.group.GroupEntry;

/** A log entry of the classic protocol. */
public sealed interface ClassicEntry extends GroupEntry permits ClassicGroupWritten {}
