package io.taffrail.simulation.cluster;

import io.taffrail.broker.link.LeaderSource.FetchTarget;
import io.taffrail.broker.partition.LeaderResponse;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.ReplicaRead;
import io.taffrail.broker.partition.ReplicaRead.Agrees;
import io.taffrail.broker.partition.ReplicaRead.Diverges;
import io.taffrail.broker.partition.ReplicaRead.Rejected;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadResult.OutOfRange;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves a follower's fetch at the leader: reads, waits if there are no new records, and responds
 * once.
 */
final class ReplicaFetch {

    private static final long WAIT_NS = 500_000_000;
    private static final int BYTES_MAX = 600;
    private static final Comparator<PartitionId> BY_NAME =
            Comparator.comparing(PartitionId::topic).thenComparingInt(PartitionId::partition);

    private final SimWorld world;
    private final SimBrokerIncarnation leader;
    private final int replicaId;
    private final long nodeEpoch;
    private final Map<PartitionId, FetchTarget> wanted;
    private final Set<PartitionId> counted = new HashSet<>();
    private Consumer<Map<PartitionId, LeaderResponse>> onResponse = response -> {};
    private boolean isComplete;
    private boolean isReadScheduled;

    ReplicaFetch(
            SimWorld world,
            SimBrokerIncarnation leader,
            int replicaId,
            long nodeEpoch,
            Map<PartitionId, FetchTarget> wanted) {
        this.world = world;
        this.leader = leader;
        this.replicaId = replicaId;
        this.nodeEpoch = nodeEpoch;
        this.wanted = wanted;
    }

    void begin(Consumer<Map<PartitionId, LeaderResponse>> responseTo) {
        onResponse = responseTo;
        Partitions here = leader.partitions();
        if (here != null) {
            here.fetchedBy(replicaId);
        }
        leader.process().after(WAIT_NS, () -> respond(read(true)));
        tryComplete();
    }

    private void tryComplete() {
        isReadScheduled = false;
        if (isComplete) {
            return;
        }
        // Register before reading, so that no append between the two is missed.
        for (PartitionId id : wanted.keySet()) {
            Partition partition = find(id);
            if (partition != null) {
                partition.pendingReplicaFetches().add(this::wake);
            }
        }
        Map<PartitionId, LeaderResponse> found = read(false);
        if (!found.isEmpty()) {
            respond(found);
        }
    }

    private void wake() {
        if (!isComplete && !isReadScheduled) {
            isReadScheduled = true;
            leader.process().after(1, this::tryComplete);
        }
    }

    private void respond(Map<PartitionId, LeaderResponse> found) {
        if (!isComplete) {
            isComplete = true;
            onResponse.accept(found);
        }
    }

    private @Nullable Partition find(PartitionId id) {
        Partitions here = leader.partitions();
        return here == null ? null : here.find(id.topicId(), id.partition());
    }

    /**
     * @param isLast whether to return a response even if it has no records
     */
    private Map<PartitionId, LeaderResponse> read(boolean isLast) {
        Map<PartitionId, LeaderResponse> found = new TreeMap<>(BY_NAME);
        wanted.forEach((id, want) -> {
            LeaderResponse each = read(id, want, isLast);
            if (each != null) {
                found.put(id, each);
            }
        });
        return found;
    }

    private @Nullable LeaderResponse read(PartitionId id, FetchTarget want, boolean isLast) {
        Partition partition = find(id);
        if (partition == null) {
            return rejected(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionView view = partition.view();
        if (view == null) {
            partition.open();
            return null;
        }
        var read =
                new ReplicaRead(
                        replicaId,
                        nodeEpoch,
                        want.leaderEpoch(),
                        want.position().lastFetchedEpoch(),
                        want.position().fetchOffset(),
                        want.position().logStartOffset());
        return switch (read.validate(view, isReplica(id))) {
            case Rejected rejected -> rejected(rejection(rejected));
            case Diverges diverges -> new LeaderResponse.Diverges(diverges.leaderEpochEnd());
            case Agrees agrees -> {
                if (counted.add(id)) {
                    read.reportProgress(partition, view);
                }
                boolean isDue = isLast || read.lacksLogStartOffset(view.log().logStartOffset());
                yield records(partition, view, read.fetchOffset(), agrees.maxOffset(), isDue);
            }
        };
    }

    private static ErrorCode rejection(Rejected rejected) {
        return switch (rejected.comparison()) {
            case FENCED -> ErrorCode.FENCED_LEADER_EPOCH;
            case UNKNOWN -> ErrorCode.UNKNOWN_LEADER_EPOCH;
            default -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
        };
    }

    private boolean isReplica(PartitionId id) {
        Partitions here = leader.partitions();
        PartitionImage now = here == null ? null : here.imageOf(id);
        return now != null && now.hasReplica(replicaId);
    }

    private @Nullable LeaderResponse records(
            Partition partition, PartitionView view, long from, long bound, boolean isLast) {
        try {
            int bytesMax = 1 + world.random().nextInt(BYTES_MAX);
            ReadResult result = view.log().read(from, bytesMax, bound, true);
            if (result instanceof OutOfRange) {
                return new LeaderResponse.OutOfRange(view.log().logStartOffset());
            }
            var slice = (LogSlice) result;
            if (slice.isEmpty() && !isLast) {
                return null;
            }
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            if (slice.file() != null) {
                slice.file().read(bytes, slice.position());
            }
            return new LeaderResponse.Records(
                    bytes.flip(), view.highWatermark(), view.log().logStartOffset());
        } catch (DamagedLogException e) {
            partition.onUnreadable(e);
            return rejected(ErrorCode.KAFKA_STORAGE_ERROR);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LeaderResponse rejected(ErrorCode reason) {
        return new LeaderResponse.Rejected(new Rejection(reason, "the leader refuses"));
    }
}
