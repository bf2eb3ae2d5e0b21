package io.taffrail.protocol.wire;

/**
 * A partition leader's request to the leader of the state topic.
 *
 * @param isLoad whether to take over the stored state instead of replacing it
 * @param sequence orders the changes of one leader epoch
 * @param metadataMs the time of the latest metadata change that the sender knows
 * @param state for a load, what to store if nothing is stored. Empty means none
 */
@SuppressWarnings("ArrayRecordComponent")
public record QueueStateChange(
        QueueKey key,
        boolean isLoad,
        int leaderEpoch,
        long sequence,
        long metadataMs,
        byte[] state) {}
