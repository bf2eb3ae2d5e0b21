package io.taffrail.simulation.cluster;

import io.taffrail.broker.link.LeaderSource.Wanted;
import io.taffrail.broker.partition.LeaderAnswer;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.ReplicaRead;
import io.taffrail.broker.partition.ReplicaRead.Agrees;
import io.taffrail.broker.partition.ReplicaRead.Diverges;
import io.taffrail.broker.partition.ReplicaRead.Refused;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadResult.OutOfRange;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
    private final BrokerLife leader;
    private final int replicaId;
    private final long nodeEpoch;
    private final Map<PartitionId, Wanted> wanted;
    private final Set<PartitionId> counted = new HashSet<>();
    private Consumer<Map<PartitionId, LeaderAnswer>> onAnswer = answer -> {};
    private boolean isOver;
    private boolean isLookDue;

    ReplicaFetch(
            SimWorld world,
            BrokerLife leader,
            int replicaId,
            long nodeEpoch,
            Map<PartitionId, Wanted> wanted) {
        this.world = world;
        this.leader = leader;
        this.replicaId = replicaId;
        this.nodeEpoch = nodeEpoch;
        this.wanted = wanted;
    }

    void begin(Consumer<Map<PartitionId, LeaderAnswer>> answerTo) {
        onAnswer = answerTo;
        Partitions here = leader.partitions();
        if (here != null) {
            here.fetchedBy(replicaId);
        }
        leader.process().after(WAIT_NS, () -> answer(look(true)));
        lookAgain();
    }

    private void lookAgain() {
        isLookDue = false;
        if (isOver) {
            return;
        }
        // Register before reading, so that no append between the two is missed.
        for (PartitionId id : wanted.keySet()) {
            Partition partition = find(id);
            if (partition != null) {
                partition.pendingReplicaFetches().add(this::wake);
            }
        }
        Map<PartitionId, LeaderAnswer> found = look(false);
        if (!found.isEmpty()) {
            answer(found);
        }
    }

    private void wake() {
        if (!isOver && !isLookDue) {
            isLookDue = true;
            leader.process().after(1, this::lookAgain);
        }
    }

    private void answer(Map<PartitionId, LeaderAnswer> found) {
        if (!isOver) {
            isOver = true;
            onAnswer.accept(found);
        }
    }

    private @Nullable Partition find(PartitionId id) {
        Partitions here = leader.partitions();
        return here == null ? null : here.find(id.topicId(), id.partition());
    }

    /**
     * @param isLast whether to return a response even if it has no records
     */
    private Map<PartitionId, LeaderAnswer> look(boolean isLast) {
        Map<PartitionId, LeaderAnswer> found = new TreeMap<>(BY_NAME);
        wanted.forEach((id, want) -> {
            LeaderAnswer each = look(id, want, isLast);
            if (each != null) {
                found.put(id, each);
            }
        });
        return found;
    }

    private @Nullable LeaderAnswer look(PartitionId id, Wanted want, boolean isLast) {
        Partition partition = find(id);
        if (partition == null) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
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
        return switch (read.look(view, isReplica(id))) {
            case Refused refused -> refused(rejection(refused));
            case Diverges diverges -> new LeaderAnswer.Diverges(diverges.leaders());
            case Agrees agrees -> {
                if (counted.add(id)) {
                    read.tell(partition, view);
                }
                boolean isDue = isLast || read.lacksStart(view.log().logStartOffset());
                yield records(partition, view, read.fetchOffset(), agrees.bound(), isDue);
            }
        };
    }

    private static ErrorCode rejection(Refused refused) {
        return switch (refused.standing()) {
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

    private @Nullable LeaderAnswer records(
            Partition partition, PartitionView view, long from, long bound, boolean isLast) {
        try {
            int bytesMax = 1 + world.random().nextInt(BYTES_MAX);
            ReadResult result = view.log().read(from, bytesMax, bound, true);
            if (result instanceof OutOfRange) {
                return new LeaderAnswer.OutOfRange(view.log().logStartOffset());
            }
            var slice = (LogSlice) result;
            if (slice.isEmpty() && !isLast) {
                return null;
            }
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            if (slice.file() != null) {
                slice.file().read(bytes, slice.position());
            }
            return new LeaderAnswer.Records(
                    bytes.flip(), view.highWatermark(), view.log().logStartOffset());
        } catch (DamagedLogException e) {
            partition.onUnreadable(e);
            return refused(ErrorCode.KAFKA_STORAGE_ERROR);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LeaderAnswer refused(ErrorCode reason) {
        return new LeaderAnswer.Refused(new Rejected(reason, "the leader refuses"));
    }
}
