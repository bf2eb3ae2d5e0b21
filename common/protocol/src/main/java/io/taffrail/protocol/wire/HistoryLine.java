package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * One entry of the cluster's history, as returned by the controllers.
 *
 * @param id increases over time
 * @param resourceName such as {@code orders-0} or {@code 2}
 * @param reason the reason as recorded in the metadata, or null
 * @param beforeJson null if the resource did not exist before
 * @param afterJson null if the resource no longer exists
 */
public record HistoryLine(
        long id,
        long timeMs,
        String kind,
        String resourceType,
        String resourceName,
        String principal,
        @Nullable String reason,
        @Nullable String beforeJson,
        @Nullable String afterJson) {}
