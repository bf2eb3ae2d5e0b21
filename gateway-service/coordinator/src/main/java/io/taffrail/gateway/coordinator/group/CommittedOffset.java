package io.taffrail.gateway.coordinator.group;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A committed position.
 *
 * @param offset the offset of the next record to read
 * @param leaderEpoch the leader epoch of the last record that was read, or -1
 * @param metadata the client's offset metadata, never null
 * @param commitTimestampMs when it was committed
 * @param expireTimestampMs the expiry time that the client requested (versions up to 4), or -1
 * @param topicId the id of the topic that it was committed for (KIP-848), or null if unknown
 */
public record CommittedOffset(
        long offset,
        int leaderEpoch,
        String metadata,
        long commitTimestampMs,
        long expireTimestampMs,
        @Nullable UUID topicId) {}
