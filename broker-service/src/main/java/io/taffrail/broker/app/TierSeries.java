package io.taffrail.broker.app;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.TierStatus;
import io.taffrail.broker.tier.TierCounters;
import io.taffrail.broker.tier.TierCounters.Request;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.metrics.Exposition;
import io.taffrail.metrics.PartitionSeriesLimit.Detail;
import java.util.Map;
import java.util.TreeMap;

/** The metrics of tiered storage. A broker without a store or a tiered partition has none. */
final class TierSeries {
    private TierSeries() {}

    static void write(Exposition to, BrokerNode node, Detail detail) {
        Tiering tiering = node.tiering();
        if (tiering == null
                || (!tiering.hasStore()
                        && node.partitions().stream().noneMatch(Partition::isTiered))) {
            return;
        }
        store(to, tiering);
        partitions(to, node, detail);
    }

    private static void store(Exposition to, Tiering tiering) {
        TierCounters counters = tiering.counters();
        var requests = to.counter("taffrail_store_requests", "Requests to the object store");
        var errors = to.counter("taffrail_store_errors", "Failed requests to the object store");
        for (Request kind : Request.values()) {
            requests.add(counters.requests(kind), "operation", kind.label());
            errors.add(counters.errors(kind), "operation", kind.label());
        }
        to.counter("taffrail_store_uploaded_bytes", "Bytes written to the object store")
                .add(counters.uploadedBytes());
        to.counter("taffrail_store_downloaded_bytes", "Bytes read from the object store")
                .add(counters.downloadedBytes());
        to.counter("taffrail_store_unreadable_reads", "Reads that met a missing or corrupt object")
                .add(counters.unreadable());
        to.gauge("taffrail_store_up", "Whether the last check of the object store succeeded")
                .add(tiering.isUp() ? 1 : 0);
        to.gauge("taffrail_store_shared", "Whether a copy of this cluster uses the same objects")
                .add(tiering.rival() == null ? 0 : 1);
    }

    /** Only leaders report, so that sums count each partition once. */
    private static void partitions(Exposition to, BrokerNode node, Detail detail) {
        MetadataImage image = node.image();
        Map<String, Long> remoteBytes = new TreeMap<>();
        long lagBytes = 0;
        long lagMs = 0;
        int failing = 0;
        for (Partition partition : node.partitions()) {
            PartitionId id = partition.id();
            PartitionImage assigned = image.partition(id.topicId(), id.partition());
            if (partition.isTiered() && assigned != null && assigned.leader() == node.nodeId()) {
                remoteBytes.merge(
                        id.topic(),
                        image.tier(id.topicId(), id.partition()).sizeBytes(),
                        Long::sum);
            }
            TierStatus status = partition.tierStatus();
            if (status != null) {
                lagBytes += status.lagBytes();
                lagMs = Math.max(lagMs, status.lagMs());
                failing += status.problem() == null ? 0 : 1;
            }
        }
        var sizes =
                to.gauge(
                        "taffrail_remote_bytes",
                        "Bytes in object storage of the partitions that the broker leads");
        if (detail == Detail.SUMS) {
            sizes.add(remoteBytes.values().stream().mapToLong(Long::longValue).sum());
        } else {
            remoteBytes.forEach((topic, bytes) -> sizes.add(bytes, "topic", topic));
        }
        to.gauge("taffrail_upload_lag_bytes", "Bytes that are due for upload").add(lagBytes);
        to.gauge(
                        "taffrail_upload_lag_seconds",
                        "The longest time that a partition has had records due without uploading any")
                .add(lagMs / 1000.0);
        to.gauge(
                        "taffrail_tiering_failing_partitions",
                        "Partitions whose upload, retention or deletion of objects is failing")
                .add(failing);
    }
}
