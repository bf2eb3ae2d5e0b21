package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Knows which partitions reject writes, also for a reason that the metadata does not show, such as
 * a full disk. Each attempt costs a marker and aborts the other writes of its transaction, so
 * attempts back off. Deterministic, without I/O.
 */
public final class RejectingPartitions {

    private static final long PAUSE_NS_MIN = 250 * TransactionPorts.NS_PER_MS;
    private static final long PAUSE_NS_MAX = 5_000 * TransactionPorts.NS_PER_MS;

    private final TransactionPorts ports;
    private final Map<TopicPartition, Pause> pauses = new HashMap<>();

    private record Pause(Rejection why, long startNs, long lengthNs) {}

    public RejectingPartitions(TransactionPorts ports) {
        this.ports = ports;
    }

    public void onFailure(TransactionFailure failure) {
        long nowNs = ports.clock().nanoTime();
        TopicPartition partition = failure.partition();
        if (partition == null || failure.why().reason() != ErrorCode.KAFKA_STORAGE_ERROR) {
            return;
        }
        pauses.values().removeIf(pause -> nowNs - pause.startNs() > 2 * PAUSE_NS_MAX);
        Pause last = pauses.get(partition);
        long lengthNs = last == null ? PAUSE_NS_MIN : Math.min(4 * last.lengthNs(), PAUSE_NS_MAX);
        pauses.put(partition, new Pause(failure.why(), nowNs, lengthNs));
    }

    /** Why the partition rejects writes, or null if a write may be attempted. */
    public @Nullable Rejection rejection(TopicPartition partition) {
        if (ports.isUnwritable().test(partition)) {
            return TransactionFailure.ofUnwritable(partition).why();
        }
        Pause pause = pauses.get(partition);
        return pause == null || ports.hasPassed(pause.startNs() + pause.lengthNs())
                ? null
                : pause.why();
    }
}
