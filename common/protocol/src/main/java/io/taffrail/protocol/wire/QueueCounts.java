package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * A group's progress in one partition. Offsets that the leader has not examined yet count as
 * records, even if they are transaction markers or gaps.
 *
 * @param startOffset everything before it is finished
 * @param delayed records that wait for a retry or for the delivery delay
 * @param blocked records that wait for an earlier record of their key
 * @param deadLettering records whose dead letter is not written yet
 * @param oldestTimestampMs of the batch with the first unfinished record; -1 if none or unknown
 * @param discarded records that were rejected or exhausted without a dead-letter topic
 * @param lostOffsets unfinished offsets that retention or DeleteRecords removed
 * @param problem why dead letters cannot be written, or records cannot be delivered
 */
public record QueueCounts(
        int leaderEpoch,
        long startOffset,
        long ready,
        long inFlight,
        long delayed,
        long blocked,
        long deadLettering,
        long oldestTimestampMs,
        long accepted,
        long deadLettered,
        long discarded,
        long lostOffsets,
        @Nullable String problem) {

    /** All unfinished records. */
    public long lag() {
        return ready + inFlight + delayed + blocked + deadLettering;
    }
}
