package io.taffrail.broker.api;

import static io.taffrail.broker.api.ReadReplicas.HERE;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.ReplicaRead;
import io.taffrail.broker.partition.ReplicaRead.Diverges;
import io.taffrail.broker.partition.ReplicaRead.Matches;
import io.taffrail.broker.partition.ReplicaRead.Rejected;
import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.replication.EpochComparison;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.BatchExcerpts;
import io.taffrail.broker.storage.read.ErasurePendingException;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadResult.OutOfRange;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.disk.SharedChannel;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.runtime.DownloadTurns;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.protocol.wire.FetchModes;
import io.taffrail.protocol.wire.JoinedRecords;
import io.taffrail.protocol.wire.RegionRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one partition for a fetch: validates epochs and offsets, and locates the bytes. */
final class PartitionRead {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRead.class);

    private final Partitions partitions;
    private final ReadReplicas replicas;
    private final BatchExcerpts excerpts;
    private final FetchLoads loads;
    private final Exchange exchange;

    private long availableBytes;
    private boolean isStoreUnavailable;
    private boolean isPending;
    private boolean isCold;
    private boolean hasReachedLog;

    /**
     * @param marker see {@link ClosingMarker}
     * @param large the header of the only batch, if that exceeds the reader's {@link BatchLimit}
     */
    private record Found(
            ReadResult result,
            @Nullable List<AbortedTransaction> aborted,
            @Nullable ByteBuffer marker,
            @Nullable BatchHeader large) {}

    private record Load(PartitionId partition, long offset, int bytes, boolean isReadCommitted) {}

    PartitionRead(
            Partitions partitions,
            ReadReplicas replicas,
            BatchExcerpts excerpts,
            FetchLoads loads,
            Exchange exchange) {
        this.exchange = exchange;
        this.loads = loads;
        this.partitions = partitions;
        this.replicas = replicas;
        this.excerpts = excerpts;
    }

    /**
     * @param onLogMatched called if a follower's log matches the leader's up to its fetch offset
     */
    PartitionData read(
            FetchPartition requested,
            Partition partition,
            int maxBytes,
            boolean minOneBatch,
            Reader reader,
            BiConsumer<Partition, PartitionView> onLogMatched) {
        var data = empty(requested);
        availableBytes = 0;
        isStoreUnavailable = false;
        isPending = false;
        isCold = false;
        hasReachedLog = false;

        PartitionView view = partition.view();
        if (view == null) {
            // The log is being opened; pending fetches are woken when it is ready.
            partition.open();
            var assigned = partitions.imageOf(partition.id());
            return assigned == null || assigned.hasLeader()
                    ? data
                    : reject(data, partition, Errors.NOT_LEADER_OR_FOLLOWER);
        }
        return reader.isReplica()
                ? forReplica(
                        data,
                        partition,
                        view,
                        requested,
                        maxBytes,
                        minOneBatch,
                        reader,
                        onLogMatched)
                : forConsumer(data, partition, view, requested, maxBytes, minOneBatch, reader);
    }

    /** The {@link LogSlice#availableBytes} of the last read. */
    long availableBytes() {
        return availableBytes;
    }

    /** Whether the last read failed for the object store or an erasure, which a wait may cure. */
    boolean isStoreUnavailable() {
        return isStoreUnavailable;
    }

    /** Whether the request was valid for the partition of the last read. */
    boolean hasReachedLog() {
        return hasReachedLog;
    }

    /** Whether the last read had no records only because they are not in memory yet. */
    boolean isPending() {
        return isPending;
    }

    /** Whether the last read was pending because of the local disk. */
    boolean isCold() {
        return isCold;
    }

    private PartitionData forReplica(
            PartitionData data,
            Partition partition,
            PartitionView view,
            FetchPartition requested,
            int maxBytes,
            boolean minOneBatch,
            Reader reader,
            BiConsumer<Partition, PartitionView> onLogMatched) {
        ReplicaRead read = reader.replicaRead(requested);
        var assigned = partitions.imageOf(partition.id());
        boolean isReplica = assigned != null && assigned.hasReplica(reader.replicaId());
        return switch (read.validate(view, isReplica)) {
            case Rejected rejected -> reject(data, partition, error(rejected.comparison()));
            case Diverges diverges -> diverge(describe(data, view), diverges.leaderEpochEnd());
            case Matches _ when assigned != null && read.isUnconfirmed(view, assigned) ->
                    describe(data, view).setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
            case Matches matches -> {
                onLogMatched.accept(partition, view);
                yield slice(
                        describe(data, view),
                        partition,
                        view,
                        requested,
                        maxBytes,
                        matches.maxOffset(),
                        minOneBatch,
                        reader);
            }
        };
    }

    private PartitionData forConsumer(
            PartitionData data,
            Partition partition,
            PartitionView view,
            FetchPartition requested,
            int maxBytes,
            boolean minOneBatch,
            Reader reader) {
        Errors status =
                reader.mayReadFollowers()
                        ? clientError(
                                view,
                                EpochComparison.of(
                                        view.leaderEpoch(), requested.currentLeaderEpoch()))
                        : checkLeader(view, requested.currentLeaderEpoch());
        if (status != Errors.NONE) {
            return reject(data, partition, status);
        }
        // Only the leader knows the current tier, and which of its objects still exist.
        long offset = requested.fetchOffset();
        if (!view.isLeader() && view.remote() != null && offset < view.log().logStartOffset()) {
            return reject(data, partition, Errors.NOT_LEADER_OR_FOLLOWER);
        }
        describe(data, view).setLogStartOffset(view.startOffset());
        int nearest =
                view.isLeader() && offset >= view.tier().endOffset()
                        ? replicas.nearest(partition.id(), reader.rack())
                        : HERE;
        if (nearest != HERE) {
            partition.pendingReplicaFetches().markHasReaders();
            return data.setPreferredReadReplica(nearest);
        }
        EpochEnd leaderEpochEnd =
                ReplicaRead.divergence(view, requested.lastFetchedEpoch(), requested.fetchOffset());
        if (leaderEpochEnd != null) {
            return diverge(data, leaderEpochEnd);
        }
        data =
                slice(
                        data,
                        partition,
                        view,
                        requested,
                        maxBytes,
                        reader.maxOffset(view),
                        minOneBatch,
                        reader);
        // The previous leader may have acknowledged more, so this is not known to be the end.
        boolean isEndUnknown =
                !view.isHighWatermarkCurrent()
                        && data.errorCode() == Errors.NONE.code()
                        && data.records().sizeInBytes() == 0;
        return isEndUnknown ? empty(requested) : data;
    }

    private PartitionData slice(
            PartitionData data,
            Partition partition,
            PartitionView view,
            FetchPartition requested,
            int maxBytes,
            long maxOffset,
            boolean minOneBatch,
            Reader reader) {
        ReadableLog log = reader.isReplica() ? view.log() : TieredLog.cachedOnly(view.records());
        long from = requested.fetchOffset();
        hasReachedLog = true;
        try {
            String topic = partition.id().topic();
            DiskActivity activity = activity(topic, view, reader, from);
            int loadBytes = loads.bytesFor(requested.partitionMaxBytes());
            ColdReads disk = view.log().coldReads();
            DiskWork<Found> read =
                    () -> find(log, view, reader, from, maxBytes, maxOffset, minOneBatch);
            // Without room in the response, a load would bypass quotas and throttles.
            Found found =
                    maxBytes == 0 && !minOneBatch
                            ? disk.ifCached(read)
                            : loads.attempt(
                                    disk,
                                    ConnectedReader.of(exchange, topic),
                                    new Load(
                                            partition.id(),
                                            from,
                                            loadBytes,
                                            reader.isReadCommitted()),
                                    loadBytes,
                                    activity,
                                    read,
                                    () ->
                                            find(
                                                    log, view, reader, from, loadBytes, maxOffset,
                                                    true));
            availableBytes = found.result instanceof LogSlice slice ? slice.availableBytes() : 0;
            if (found.large instanceof BatchHeader batch
                    && reader.batchLimit()
                                    .rejection(
                                            batch.baseOffset(),
                                            batch.nextOffset(),
                                            batch.sizeInBytes())
                            instanceof Rejection why) {
                if (isAborted(batch, found.aborted)) {
                    return data.setRecords(MemoryRecords.readableRecords(GapBatch.emptied(batch)));
                }
                availableBytes = 0;
                ErrorDetail.addTo(data, why.message());
                BatchLimit.describe(why, data);
                return data.setErrorCode(ErrorTable.code(why.reason()));
            }
            if (found.aborted != null) {
                data.setAbortedTransactions(aborted(found.aborted));
            }
            // A gateway that measures a group's lag requests one byte.
            if (found.result instanceof OutOfRange
                    && !reader.isReplica()
                    && requested.partitionMaxBytes() > 1) {
                partition.expiry().onMissed(from);
            }
            return excerpt(partition.id(), found.result, requested, reader)
                            instanceof ByteBuffer excerpt
                    ? data.setRecords(MemoryRecords.readableRecords(excerpt))
                    : with(data, found.result, found.marker);
        } catch (ColdReadException e) {
            isCold = true;
            isPending = true;
            return data;
        } catch (NotCachedException e) {
            // Without the message, a gateway would take the offsets up to the end for empty.
            isPending = true;
            ErrorDetail.addTo(data, DownloadTurns.PENDING);
            return data;
        } catch (ErasurePendingException e) {
            isStoreUnavailable = true;
            ErrorDetail.addTo(data, String.valueOf(e.getMessage()));
            return data.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        } catch (RemoteStorageException e) {
            isStoreUnavailable = !e.isPermanent();
            ErrorDetail.addTo(data, String.valueOf(e.getMessage()));
            return data.setErrorCode(RemoteLookup.error(e).code());
        } catch (DamagedLogException e) {
            partition.onUnreadable(e);
            return data.setErrorCode(corruptionError(partition).code());
        } catch (IOException e) {
            LOG.error("cannot read {} from {}", partition.id(), requested.fetchOffset(), e);
            return data.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        }
    }

    /** The part of the batch with the requested record, if a gateway needs no other. */
    private @Nullable ByteBuffer excerpt(
            PartitionId id, ReadResult result, FetchPartition requested, Reader reader)
            throws IOException {
        if (requested.partitionMaxBytes() == FetchModes.MAX_BYTES_ONE_RECORD
                && exchange.isFromNode()
                && !reader.isReplica()
                && result instanceof LogSlice slice
                && slice.file() instanceof ReadableFile file) {
            var batch =
                    new BatchExcerpts.Stored(
                            id.topicId(),
                            id.partition(),
                            file,
                            slice.position(),
                            slice.sizeInBytes());
            return excerpts.read(batch, requested.fetchOffset(), requested.fetchOffset());
        }
        return null;
    }

    /** A slice that exceeds the requested bytes is a single batch. */
    private static @Nullable BatchHeader largeBatch(LogSlice slice, int maxBytes, Reader reader)
            throws IOException {
        ReadableFile file = slice.file();
        if (file == null
                || slice.sizeInBytes() <= maxBytes
                || reader.batchLimit().permits(slice.sizeInBytes())) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
        file.read(bytes, slice.position());
        return new BatchHeader().wrap(bytes.flip(), 0);
    }

    /**
     * @param aborted null for a reader that receives aborted records
     */
    private static boolean isAborted(
            BatchHeader batch, @Nullable List<AbortedTransaction> aborted) {
        return aborted != null
                && batch.isTransactional()
                && aborted.stream()
                        .anyMatch(each ->
                                each.producerId() == batch.producerId()
                                        && each.firstOffset() <= batch.baseOffset()
                                        && batch.baseOffset() < each.lastOffset());
    }

    private DiskActivity activity(String topic, PartitionView view, Reader reader, long from) {
        if (reader.isReplica()) {
            return from < view.highWatermark() ? DiskActivity.CATCH_UP : DiskActivity.TAIL_READ;
        }
        // Live requests wait while a node loads its state.
        boolean loadsState = exchange.isFromNode() && StateTopics.contains(topic);
        return loadsState ? DiskActivity.TAIL_READ : view.log().activityAt(from);
    }

    /** Thread-safe. */
    private static Found find(
            ReadableLog log,
            PartitionView view,
            Reader reader,
            long from,
            int maxBytes,
            long maxOffset,
            boolean minOneBatch)
            throws IOException {
        // Replicas also receive the empty batches of a compacted log.
        ReadResult result =
                reader.isReplica()
                        ? log.read(from, maxBytes, maxOffset, minOneBatch)
                        : log.readRecords(from, maxBytes, maxOffset, minOneBatch);
        if (!(result instanceof LogSlice slice)) {
            return new Found(result, null, null, null);
        }
        List<AbortedTransaction> aborted =
                reader.isReadCommitted() ? log.abortedIn(slice, maxOffset) : null;
        boolean mayEndEmpty = view.remote() != null || view.log().compacted().cleanOffset() > 0;
        ByteBuffer marker =
                reader.needsClosingMarker() && mayEndEmpty
                        ? ClosingMarker.of(log, slice, maxOffset)
                        : null;
        if (marker != null && slice.file() != null) {
            log.onReached(slice.file(), slice.position() + slice.sizeInBytes());
        }
        return new Found(slice, aborted, marker, largeBatch(slice, maxBytes, reader));
    }

    private static List<FetchResponseData.AbortedTransaction> aborted(
            List<AbortedTransaction> found) {
        List<FetchResponseData.AbortedTransaction> converted = new ArrayList<>(found.size());
        for (AbortedTransaction each : found) {
            converted.add(
                    new FetchResponseData.AbortedTransaction()
                            .setProducerId(each.producerId())
                            .setFirstOffset(each.firstOffset()));
        }
        return converted;
    }

    /**
     * After a storage error the client refreshes its metadata and retries, and by then the damage
     * may have been repaired from another replica. With a single replica it would retry forever, so
     * it gets the corruption error instead.
     */
    private Errors corruptionError(Partition partition) {
        var now = partitions.imageOf(partition.id());
        boolean isAlone = now != null && now.replicas().size() == 1;
        return isAlone ? Errors.CORRUPT_MESSAGE : Errors.KAFKA_STORAGE_ERROR;
    }

    static PartitionData empty(FetchPartition requested) {
        return new PartitionData()
                .setPartitionIndex(requested.partition())
                .setHighWatermark(-1)
                .setLastStableOffset(-1)
                .setLogStartOffset(-1)
                .setRecords(MemoryRecords.EMPTY);
    }

    /** Checks that this broker can respond as the leader in the epoch that the client knows. */
    static Errors checkLeader(PartitionView view, int knownLeaderEpoch) {
        return clientError(view, ReplicaRead.checkLeader(view, knownLeaderEpoch));
    }

    /** An isolated leader serves only followers; clients must look for a new leader. */
    private static Errors clientError(PartitionView view, EpochComparison status) {
        boolean isIsolated = status == EpochComparison.CURRENT && view.isIsolated();
        return error(isIsolated ? EpochComparison.NOT_SERVING : status);
    }

    private static Errors error(EpochComparison status) {
        return switch (status) {
            case CURRENT -> Errors.NONE;
            case FENCED -> Errors.FENCED_LEADER_EPOCH;
            case UNKNOWN -> Errors.UNKNOWN_LEADER_EPOCH;
            case NOT_SERVING -> Errors.NOT_LEADER_OR_FOLLOWER;
        };
    }

    private PartitionData reject(PartitionData data, Partition partition, Errors error) {
        if (error == Errors.NOT_LEADER_OR_FOLLOWER) {
            setCurrentLeader(data, partition);
        }
        return data.setErrorCode(error.code());
    }

    private static PartitionData describe(PartitionData data, PartitionView view) {
        return data.setHighWatermark(view.highWatermark())
                .setLastStableOffset(view.lastStableOffset())
                .setLogStartOffset(view.log().logStartOffset());
    }

    private void setCurrentLeader(PartitionData data, Partition partition) {
        var now = partitions.imageOf(partition.id());
        if (now != null) {
            data.setCurrentLeader(
                    new LeaderIdAndEpoch()
                            .setLeaderId(now.leader())
                            .setLeaderEpoch(now.leaderEpoch()));
        }
    }

    /** KIP-595: the reader's log diverges from the leader's after this offset. */
    private static PartitionData diverge(PartitionData data, EpochEnd leaderEpochEnd) {
        return data.setDivergingEpoch(
                new EpochEndOffset()
                        .setEpoch(leaderEpochEnd.epoch())
                        .setEndOffset(leaderEpochEnd.endOffset()));
    }

    /**
     * @param marker replaces the last batch, which is empty
     */
    private static PartitionData with(
            PartitionData data, ReadResult result, @Nullable ByteBuffer marker) throws IOException {
        return switch (result) {
            case OutOfRange outside -> data.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
            case LogSlice slice -> {
                ReadableFile file = slice.file();
                if (file == null) {
                    yield data;
                }
                int sizeBytes = slice.sizeInBytes() - (marker == null ? 0 : BatchHeader.SIZE_BYTES);
                BaseRecords stored =
                        sizeBytes == 0
                                ? MemoryRecords.EMPTY
                                : records(file, slice.position(), sizeBytes);
                yield data.setRecords(
                        marker == null
                                ? stored
                                : new JoinedRecords(
                                        List.of(stored, MemoryRecords.readableRecords(marker))));
            }
        };
    }

    private static BaseRecords records(ReadableFile file, long position, int sizeBytes)
            throws IOException {
        SharedChannel channel = file.channelOrNull();
        return channel != null
                ? new RegionRecords(channel, position, sizeBytes)
                : MemoryRecords.readableRecords(file.bytes(position, sizeBytes));
    }
}
