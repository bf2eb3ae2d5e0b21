package io.taffrail.controller.projection;

import io.taffrail.controller.projection.ProjectionUpdate.Applied;
import io.taffrail.controller.projection.ProjectionUpdate.Replaced;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Applies a batch of changes to the tables in one transaction, together with the resulting log
 * index. After a crash, the tables are consistent with some index, and replayed changes up to that
 * index are skipped. Used only by the tailer's thread.
 */
public final class ProjectionWriter {

    private final ProjectionTables tables;
    private final TransactionOperations transactions;
    private final BooleanSupplier repair;
    private final Runnable preparation;
    private final int historyEventsMax;
    private int writtenSinceTrim;
    private boolean mayLackTables = true;

    /** The log index of the tables after the last write. */
    private long writtenIndex;

    /**
     * @param repair replaces a damaged database with an empty one, and returns whether it did
     * @param preparation creates missing tables. It runs before the first write, because the
     *     database may have been down at startup, and after a failed write, because a database that
     *     the failure closed may have lost its newest tables
     * @param historyEventsMax the number of history events to keep
     */
    ProjectionWriter(
            ProjectionTables tables,
            TransactionOperations transactions,
            BooleanSupplier repair,
            Runnable preparation,
            int historyEventsMax) {
        this.tables = tables;
        this.transactions = transactions;
        this.repair = repair;
        this.preparation = preparation;
        this.historyEventsMax = historyEventsMax;
    }

    void write(List<ProjectionUpdate> batch, long nowMs) {
        mayLackTables |= repair.getAsBoolean();
        if (mayLackTables) {
            preparation.run();
        }
        mayLackTables = true;
        transactions.executeWithoutResult(_ -> writeAll(batch, nowMs));
        mayLackTables = false;
        writtenIndex = Math.max(writtenIndex, batch.getLast().after().appliedIndex());
    }

    private void writeAll(List<ProjectionUpdate> batch, long nowMs) {
        ProjectionTables.Position position = tables.position();
        MetadataImage last = batch.getLast().after();
        if (isDifferentCluster(position, last)) {
            tables.clear();
            position = ProjectionTables.Position.NONE;
            writtenIndex = 0;
        }
        var history = new ArrayList<HistoryEvent>();
        var touched = new Touched();
        long index = position.appliedIndex();
        if (index < writtenIndex && index < last.appliedIndex()) {
            // The database was replaced, or lost acknowledged writes when a failure closed it.
            touched.everything = true;
            history.add(gap(index, writtenIndex, last, nowMs));
            index = Math.min(writtenIndex, last.appliedIndex());
        }
        for (ProjectionUpdate change : batch) {
            if (change.after().appliedIndex() <= index) {
                continue;
            }
            switch (change) {
                case Applied applied -> {
                    history.addAll(MetadataHistory.of(applied.entry(), applied.before()));
                    applied.entry().events().forEach(touched::add);
                }
                case Replaced replaced -> {
                    touched.everything = true;
                    MetadataImage image = replaced.after();
                    history.add(gap(index, image.appliedIndex(), image, nowMs));
                }
            }
            index = change.after().appliedIndex();
        }
        if (index > position.appliedIndex()) {
            store(touched, last);
            tables.insertHistory(history, last.clusterId());
            tables.moveTo(last.clusterId(), index);
            trim(history.size());
        }
    }

    private static boolean isDifferentCluster(
            ProjectionTables.Position position, MetadataImage image) {
        return !position.clusterId().isEmpty()
                && !image.clusterId().isEmpty()
                && !position.clusterId().equals(image.clusterId());
    }

    /** Records in the history that the events between the two indexes are missing. */
    private static HistoryEvent gap(long fromIndex, long toIndex, MetadataImage image, long nowMs) {
        return HistoryEvent.gap(
                HistoryEvent.id(toIndex, 0),
                nowMs,
                image.clusterId(),
                "the events after index %d up to index %d are missing from this history"
                        .formatted(fromIndex, toIndex));
    }

    private void store(Touched touched, MetadataImage image) {
        if (touched.everything) {
            tables.replaceState(image);
            return;
        }
        tables.deleteTopics(touched.deletedTopics);
        List<TopicImage> topics =
                touched.topics.stream().map(image::topic).filter(Objects::nonNull).toList();
        // A topic's replication factor is that of its first partition.
        var rows = new HashSet<>(touched.topics);
        touched.partitions.stream()
                .filter(key -> key.partition() == 0)
                .forEach(key -> rows.add(key.topicId()));
        tables.storeTopics(
                rows.stream().map(image::topic).filter(Objects::nonNull).toList(),
                image.appliedIndex());
        var partitions = new ArrayList<ProjectionTables.TopicPartition>();
        for (TopicImage topic : topics) {
            topic.partitions()
                    .forEach(p -> partitions.add(new ProjectionTables.TopicPartition(topic, p)));
        }
        for (PartitionKey key : touched.partitions) {
            TopicImage topic = image.topic(key.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(key.partition());
            if (topic != null && partition != null && !touched.topics.contains(key.topicId())) {
                partitions.add(new ProjectionTables.TopicPartition(topic, partition));
            }
        }
        tables.storePartitions(partitions, image.appliedIndex());
        tables.storeNodes(touched.nodes, image);
        tables.storeConfigs(touched.configs, image);
    }

    private void trim(int written) {
        writtenSinceTrim += written;
        if (writtenSinceTrim > historyEventsMax / 100) {
            tables.trimHistory(historyEventsMax);
            writtenSinceTrim = 0;
        }
    }

    private record PartitionKey(UUID topicId, int partition) {}

    /** The resources that a batch changed. Their state is read once, from the last image. */
    private static final class Touched {
        boolean everything;
        final Set<UUID> topics = new HashSet<>();
        final Set<UUID> deletedTopics = new HashSet<>();
        final Set<PartitionKey> partitions = new HashSet<>();
        final Set<Integer> nodes = new HashSet<>();
        final Set<ConfigResource> configs = new HashSet<>();

        void add(MetadataEvent event) {
            switch (event) {
                case ClusterCreated _ -> {}
                case TopicCreated e -> topics.add(e.topic().id());
                case TopicDeleted e -> {
                    topics.remove(e.topicId());
                    deletedTopics.add(e.topicId());
                    configs.add(ConfigResource.topic(e.name()));
                }
                case PartitionsAdded e -> topics.add(e.topicId());
                case PartitionChanged e ->
                        partitions.add(new PartitionKey(e.topicId(), e.partition().partition()));
                case ConfigChanged e -> configs.add(e.resource());
                case NodeRegistered e -> nodes.add(e.node().id());
                case NodeFenced e -> nodes.add(e.nodeId());
                case NodeUnfenced e -> nodes.add(e.nodeId());
                case NodeShutdownBegun e -> nodes.add(e.nodeId());
                case NodeUnregistered e -> nodes.add(e.nodeId());
                case ProducerIdsAllocated _ -> {}
                case FeatureLevelChanged _ -> {}
                case MetadataEvent.RecoveryEvent _,
                        MetadataEvent.TierChanged _,
                        MetadataEvent.LossChanged _,
                        MetadataEvent.ErasureEvent _ -> {}
                // The database omits users, because its readers need not know them.
                case MetadataEvent.AccessEvent _ -> {}
            }
        }
    }
}
