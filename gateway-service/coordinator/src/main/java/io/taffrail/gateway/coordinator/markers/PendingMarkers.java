package io.taffrail.gateway.coordinator.markers;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionMarkers.Marker;
import io.taffrail.gateway.coordinator.transaction.MarkersDue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The markers of one transaction that are being delivered. */
final class PendingMarkers {

    private final int coordinatorPartition;
    private final int coordinatorEpoch;
    private final MarkersDue due;
    private final Set<TopicPartition> missing;
    private final long sinceNs;
    private boolean isReported;

    PendingMarkers(int coordinatorPartition, int coordinatorEpoch, MarkersDue due, long sinceNs) {
        this.coordinatorPartition = coordinatorPartition;
        this.coordinatorEpoch = coordinatorEpoch;
        this.due = due;
        this.missing = new LinkedHashSet<>(due.partitions());
        this.sinceNs = sinceNs;
    }

    int coordinatorPartition() {
        return coordinatorPartition;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    MarkersDue due() {
        return due;
    }

    long sinceNs() {
        return sinceNs;
    }

    /** Returns true only on the first call. */
    boolean report() {
        boolean isFirst = !isReported;
        isReported = true;
        return isFirst;
    }

    /** The partitions that are not known to have a marker yet. */
    List<TopicPartition> missing() {
        return new ArrayList<>(missing);
    }

    void arrived(TopicPartition partition) {
        missing.remove(partition);
    }

    boolean isDone() {
        return missing.isEmpty();
    }

    Marker markerFor(List<TopicPartition> partitions) {
        return new Marker(
                due.producer(),
                due.isCommitted(),
                due.isEpochBumped(),
                coordinatorEpoch,
                due.startMs(),
                partitions);
    }
}
