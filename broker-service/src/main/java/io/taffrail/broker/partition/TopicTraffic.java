package io.taffrail.broker.partition;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of a topic's partitions on this broker since startup. It is counted per topic,
 * because a partition may move away and a counter must not decrease: Prometheus would treat that as
 * a restart and count the remainder again.
 *
 * <p>Thread-safe.
 */
public final class TopicTraffic {

    private final @Nullable TopicTraffic sum;
    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder replicaBytesIn = new LongAdder();
    private final LongAdder replicaBytesOut = new LongAdder();
    private final LongAdder produces = new LongAdder();
    private final LongAdder failedProduces = new LongAdder();
    private final LongAdder heldProduces = new LongAdder();
    private final LongAdder fetches = new LongAdder();
    private final LongAdder failedFetches = new LongAdder();
    private volatile boolean hasChanged = true;

    /** The version of the last change. Guarded by the {@link Traffic}. */
    long version;

    /**
     * @param sum a total that is incremented too, or null
     */
    TopicTraffic(@Nullable TopicTraffic sum) {
        this.sum = sum;
    }

    void onProduced(long requests, long failed, long records, long bytes) {
        produces.add(requests);
        failedProduces.add(failed);
        recordsIn.add(records);
        bytesIn.add(bytes);
        if (sum != null) {
            sum.onProduced(requests, failed, records, bytes);
        }
    }

    /** Call after a change of the topic is visible. */
    void onChanged() {
        // Several loops share the field, and a read is cheaper than a write.
        if (!hasChanged) {
            hasChanged = true;
        }
    }

    /** Whether the topic has changed since the last call. One caller at a time. */
    boolean takeChange() {
        if (!hasChanged) {
            return false;
        }
        hasChanged = false;
        return true;
    }

    void onHeld() {
        heldProduces.increment();
        if (sum != null) {
            sum.onHeld();
        }
    }

    /** Produce requests that had to wait for a slow follower. */
    public long heldProduces() {
        return heldProduces.sum();
    }

    /** Counts bytes that a follower received from its leader. */
    void onReplicated(long bytes) {
        replicaBytesIn.add(bytes);
        if (sum != null) {
            sum.onReplicated(bytes);
        }
    }

    /** Counts a partition read whose result is about to be sent. */
    public void onFetched(boolean isReplica, boolean isFailed, long bytes) {
        fetches.increment();
        if (isFailed) {
            failedFetches.increment();
        }
        if (bytes > 0) {
            (isReplica ? replicaBytesOut : bytesOut).add(bytes);
        }
        if (sum != null) {
            sum.onFetched(isReplica, isFailed, bytes);
        }
    }

    /** Records that producers, mirrors and restores appended. */
    public long recordsIn() {
        return recordsIn.sum();
    }

    /** Bytes of record batches that producers appended. */
    public long bytesIn() {
        return bytesIn.sum();
    }

    /** Bytes of record batches sent to consumers. */
    public long bytesOut() {
        return bytesOut.sum();
    }

    /** Bytes of record batches received from leaders. */
    public long replicaBytesIn() {
        return replicaBytesIn.sum();
    }

    /** Bytes of record batches sent to followers. */
    public long replicaBytesOut() {
        return replicaBytesOut.sum();
    }

    /** The number of partitions in produce requests. */
    public long produces() {
        return produces.sum();
    }

    /** The number of {@link #produces} that were rejected. */
    public long failedProduces() {
        return failedProduces.sum();
    }

    /** The number of partitions in fetch responses. */
    public long fetches() {
        return fetches.sum();
    }

    /** The number of {@link #fetches} that failed. */
    public long failedFetches() {
        return failedFetches.sum();
    }
}
