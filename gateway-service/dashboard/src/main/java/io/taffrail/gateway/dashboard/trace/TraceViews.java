package io.taffrail.gateway.dashboard.trace;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * JSON views of the trace of a record. Offsets are strings, and all times are from one gateway's
 * clock.
 */
public final class TraceViews {

    private TraceViews() {}

    /**
     * The trace so far. Each update extends the previous one.
     *
     * @param state {@code sent}, {@code waiting}, {@code acknowledged}, {@code refused}, or {@code
     *     settled} when every replica has the record or the trace has ended
     * @param offset null before the acknowledgement
     * @param timestampMs the record's timestamp in the log, in epoch milliseconds; null before the
     *     acknowledgement
     * @param gateway the id of the gateway that received the record
     * @param receivedMs when the gateway received it, in epoch milliseconds
     * @param leader the leader when the record was sent
     * @param leaderNow the current leader
     * @param isr the in-sync replicas when the record was sent, which the acknowledgement waits for
     * @param standing the end offsets of the replicas; null before the leader has responded
     * @param looks how many times the leader was polled
     */
    public record Trace(
            String state,
            String topic,
            int partition,
            @Nullable String offset,
            @Nullable Long timestampMs,
            int gateway,
            long receivedMs,
            Placement placement,
            Leader leader,
            Leader leaderNow,
            List<Integer> replicas,
            List<Integer> isr,
            List<Stage> stages,
            @Nullable ReplicaStatus standing,
            int looks,
            @Nullable Failure problem) {}

    /**
     * @param why how the partition was chosen: {@code key} by the key's hash, {@code asked} by the
     *     request, or {@code any} without a key
     * @param keyHash 31 bits, as computed by Kafka clients; null without a key
     * @param partitions the topic's partition count
     */
    public record Placement(String why, @Nullable Long keyHash, int partitions) {}

    public record Leader(int id, int epoch) {}

    /**
     * A step of the trace. If both times are equal, it happened exactly then. Otherwise the leader
     * was polled, and the step happened between {@code fromUs} and {@code toUs}.
     *
     * @param name {@code received}, {@code topic_made}, {@code sent}, {@code appended}, {@code
     *     synced}, {@code replicated}, {@code readable}, {@code acknowledged}
     * @param broker the broker of the step; null for the gateway
     * @param fromUs in microseconds since the gateway received the record; null if not observed
     */
    public record Stage(
            String name, @Nullable Integer broker, @Nullable Long fromUs, @Nullable Long toUs) {}

    /** The end offset of each replica as text; null for a replica that has not fetched. */
    public record ReplicaStatus(
            int leaderEpoch,
            String endOffset,
            String syncedOffset,
            String highWatermark,
            Map<Integer, @Nullable String> followers) {}

    /** Why the record was not acknowledged. */
    public record Failure(String reason, String detail) {}
}
