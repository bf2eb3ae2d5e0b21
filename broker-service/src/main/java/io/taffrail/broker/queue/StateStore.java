package io.taffrail.broker.queue;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueStateChange;
import io.taffrail.protocol.wire.QueueStateResult;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Routes changes to the leader of their state partition, and applies those for partitions that this
 * broker leads. Thread-safe.
 */
public final class StateStore {

    private final Partitions partitions;
    private final QueuePorts ports;
    private final Map<Integer, StateTable> tables = new ConcurrentHashMap<>();
    private final AtomicLong sequence = new AtomicLong();

    StateStore(Partitions partitions, QueuePorts ports) {
        this.partitions = partitions;
        this.ports = ports;
    }

    /** A leader epoch belongs to one run of one broker, so one counter orders its changes. */
    CompletableFuture<QueueStateResult> send(
            QueueKey key, boolean isLoad, int leaderEpoch, byte[] state) {
        boolean isShared = key.partition() == QueueKey.WHOLE_TOPIC;
        MetadataImage image = ports.image().get();
        PartitionImage source = image.partition(key.topicId(), key.partition());
        // A load with newer metadata takes over the state, so a deposed leader must not send one.
        if (isLoad && source != null && source.leaderEpoch() != leaderEpoch) {
            return CompletableFuture.completedFuture(
                    QueueStateResult.failed(
                            ErrorCode.FENCED_LEADER_EPOCH, "the leader epoch has changed"));
        }
        var change =
                new QueueStateChange(
                        key,
                        isLoad,
                        isShared ? 0 : leaderEpoch,
                        isShared ? 0 : sequence.incrementAndGet(),
                        image.recovery().times().lastMs(),
                        state);
        PartitionImage owner = partitionOf(key);
        if (owner == null) {
            ports.createStateTopic().run();
        }
        if (owner == null || !owner.hasLeader()) {
            return CompletableFuture.completedFuture(
                    QueueStateResult.failed(
                            ErrorCode.OFFSET_NOT_AVAILABLE,
                            QueueStateTopic.NAME
                                    + (owner == null
                                            ? " is being created"
                                            : "-" + owner.partition() + " has no leader")));
        }
        return owner.leader() == ports.localId()
                ? serve(change)
                : ports.toBroker().apply(owner.leader(), change);
    }

    private @Nullable PartitionImage partitionOf(QueueKey key) {
        TopicImage topic = ports.image().get().topic(QueueStateTopic.NAME);
        return topic == null
                ? null
                : topic.partition(key.statePartition(topic.partitions().size()));
    }

    public CompletableFuture<QueueStateResult> serve(QueueStateChange change) {
        PartitionImage owner = partitionOf(change.key());
        Partition partition =
                owner == null ? null : partitions.find(QueueStateTopic.NAME, owner.partition());
        if (partition == null) {
            return CompletableFuture.completedFuture(notLeading());
        }
        var result = new CompletableFuture<QueueStateResult>();
        var unused =
                partition
                        .open()
                        .whenComplete((_, _) ->
                                partition.loop().execute(() -> serve(partition, change, result)));
        return result;
    }

    private void serve(
            Partition partition,
            QueueStateChange change,
            CompletableFuture<QueueStateResult> result) {
        int number = partition.id().partition();
        closeIfDeposed(number);
        PartitionView view = partition.view();
        if (view == null || !view.isLeader()) {
            result.complete(notLeading());
        } else {
            tables.computeIfAbsent(
                            number, _ -> new StateTable(partition, view.leaderEpoch(), ports))
                    .change(change, result::complete);
        }
    }

    private QueueStateResult notLeading() {
        return QueueStateResult.failed(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "broker %d does not lead that partition of %s"
                        .formatted(ports.localId(), QueueStateTopic.NAME));
    }

    private void closeIfDeposed(int number) {
        StateTable table = tables.get(number);
        if (table != null && !table.isCurrent()) {
            tables.remove(number);
            table.close();
        }
    }

    void onMetadata(boolean haveTopicsChanged) {
        tables.forEach((number, table) ->
                table.partition
                        .loop()
                        .execute(() -> {
                            closeIfDeposed(number);
                            if (haveTopicsChanged) {
                                table.removeDeletedTopics();
                            }
                        }));
    }
}
