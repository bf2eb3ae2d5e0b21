package io.taffrail.gateway.coordinator.group.classic;

import org.jspecify.annotations.Nullable;

/**
 * The result of a sync.
 *
 * @param assignment as the leader wrote it; empty if the leader omitted the member
 */
public record SyncResult(
        @Nullable String protocolType, @Nullable String protocolName, OpaqueBytes assignment) {}
