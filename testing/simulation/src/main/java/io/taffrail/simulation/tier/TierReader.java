package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.simulation.cluster.AbortedFilter;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimTransport;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that sends Fetch and ListOffsets to a partition's leader, and checks each response.
 */
final class TierReader {
    static final int ADDRESS = 100;

    private static final short FETCH_VERSION = 16;
    private static final short LIST_OFFSETS_VERSION = 9;
    private static final long TIMEOUT_MS = 6_000;
    private static final long MAX_TIMESTAMP = -3;

    private final Stage stage;
    private final NodeClient client;
    private @Nullable TierModel model;
    private long position;
    private long remainingFetches;
    private boolean isReadCommitted;
    private boolean isWaiting;
    private long lookups;

    /** What the model promised when a request was sent. */
    private record Promise(TierModel model, int uncleanEpoch, long mustStartAt, long endOffset) {
        boolean holds() {
            return !model.isDeleted() && model.uncleanEpoch() == uncleanEpoch;
        }
    }

    TierReader(Stage stage, int number) {
        this.stage = stage;
        SimWorld world = stage.world;
        this.client =
                new SimTransport(
                                world.network(),
                                ADDRESS + number,
                                new SimProcess(world.scheduler()),
                                () -> "reader")
                        .newClient();
    }

    /** Continues to read, or starts at a random offset, or looks up a time. */
    void act(TierModel any) {
        if (isWaiting || remainingFetches > 0) {
            fetch();
        } else if (stage.oneIn(2)) {
            lookUp(any);
        } else {
            long from = Math.min(Math.max(0, any.mustStartAt() - 5), any.endOffset());
            seek(
                    any,
                    stage.random.nextLong(from, any.endOffset() + 1),
                    stage.random.nextBoolean(),
                    1 + stage.random.nextInt(12));
            fetch();
        }
    }

    void seek(TierModel in, long offset, boolean readsCommitted, long fetches) {
        model = in;
        position = offset;
        isReadCommitted = readsCommitted;
        remainingFetches = fetches;
    }

    long position() {
        return position;
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /** The number of lookups that have succeeded. */
    long lookups() {
        return lookups;
    }

    void stop() {
        remainingFetches = 0;
    }

    void fetch() {
        TierModel in = model;
        if (isWaiting || in == null) {
            return;
        }
        if (remainingFetches-- <= 0 || position >= in.endOffset()) {
            stop();
            return;
        }
        var request =
                new FetchRequestData()
                        .setMaxWaitMs(200)
                        .setMinBytes(1)
                        .setMaxBytes(1 << 20)
                        .setIsolationLevel((byte) (isReadCommitted ? 1 : 0));
        request.topics()
                .add(
                        new FetchRequestData.FetchTopic()
                                .setTopicId(
                                        new Uuid(
                                                in.id.topicId().getMostSignificantBits(),
                                                in.id.topicId().getLeastSignificantBits()))
                                .setPartitions(
                                        List.of(
                                                new FetchRequestData.FetchPartition()
                                                        .setPartition(in.id.partition())
                                                        .setCurrentLeaderEpoch(
                                                                in.assigned().leaderEpoch())
                                                        .setFetchOffset(position)
                                                        .setPartitionMaxBytes(
                                                                stage.anyOf(1, 400, 1 << 20)))));
        send(
                in,
                request,
                FETCH_VERSION,
                FetchResponseData.class,
                (promise, response) -> {
                    response.responses()
                            .forEach(topic ->
                                    topic.partitions().forEach(data -> onFetched(promise, data)));
                });
    }

    private <R extends ApiMessage> void send(
            TierModel in,
            ApiMessage request,
            short version,
            Class<R> type,
            BiConsumer<Promise, R> onResponse) {
        int leader = in.assigned().leader();
        // Otherwise a request by name could reach an earlier topic.
        if (stage.replica(leader, in) == null) {
            return;
        }
        var promise = new Promise(in, in.uncleanEpoch(), in.mustStartAt(), in.endOffset());
        isWaiting = true;
        var _ =
                client.sendExactly(
                                stage.world.broker(leader).address(),
                                LanePurpose.GENERAL.lane(),
                                request,
                                version,
                                TIMEOUT_MS,
                                type)
                        .whenComplete((response, _) ->
                                stage.next(() -> {
                                    isWaiting = false;
                                    if (response != null && promise.holds()) {
                                        onResponse.accept(promise, response);
                                    }
                                }));
    }

    private void onFetched(Promise promise, FetchResponseData.PartitionData data) {
        TierModel in = promise.model;
        if (position >= in.gapEndOffset()) {
            requireIntact(in, data.errorCode(), data);
        }
        if (data.errorCode() == Errors.NONE.code()
                && ErrorDetail.of(data) != null
                && data.highWatermark() <= position) {
            throw new Violation(
                    "%s reports the high watermark %d while it downloads offset %d",
                    in, data.highWatermark(), position);
        }
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            in.checkStart("a fetch", position + 1);
            position = Math.max(position + 1, data.logStartOffset());
        } else if (data.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            if (position < promise.mustStartAt) {
                throw new Violation("%s returns offset %d, which was deleted", in, position);
            }
            checkRecords(
                    in,
                    records.buffer(),
                    Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
            fetch();
        }
    }

    private static void requireIntact(TierModel in, short errorCode, Message response) {
        if (errorCode == Errors.CORRUPT_MESSAGE.code()) {
            throw new Violation("%s reports: %s", in, ErrorDetail.of(response));
        }
    }

    private void checkRecords(
            TierModel in, ByteBuffer batches, List<FetchResponseData.AbortedTransaction> aborted) {
        var filter =
                new AbortedFilter(
                        aborted.stream()
                                .map(each ->
                                        new AbortedTransaction(
                                                each.producerId(), each.firstOffset(), -1, -1))
                                .toList());
        var header = new BatchHeader();
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            boolean isVisible = filter.isVisible(batches, at);
            for (Entry each : Entry.ofBatch(batches, at)) {
                if (each.offset() < position) {
                    continue;
                }
                if (!each.equals(in.entry(position))) {
                    throw new Violation(
                            "%s returns %s instead of %s", in, each, in.entry(position));
                }
                if (isReadCommitted && isVisible != each.isCommitted()) {
                    throw new Violation(
                            "read_committed %s %s of %s",
                            isVisible ? "returns" : "skips", each, in);
                }
                if (isOnlyUploaded(in, position)) {
                    stage.mark(
                            isReadCommitted && each.isAborted()
                                    ? TierPath.UPLOADED_ABORT_SKIPPED
                                    : TierPath.UPLOADED_RECORD_READ);
                }
                position++;
            }
        }
    }

    private boolean isOnlyUploaded(TierModel in, long offset) {
        PartitionView view = stage.view(in.assigned().leader(), in);
        return view != null && offset < view.log().logStartOffset() && offset >= view.startOffset();
    }

    /** Looks up the newest record, or the time of a random one. */
    void lookUp(TierModel in) {
        Entry target = stage.oneIn(3) ? null : in.entry(stage.random.nextLong(in.endOffset() + 1));
        long timestamp =
                target == null ? MAX_TIMESTAMP : target.timestamp() + stage.random.nextInt(2);
        var request = new ListOffsetsRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new ListOffsetsRequestData.ListOffsetsTopic()
                                .setName(in.id.topic())
                                .setPartitions(
                                        List.of(
                                                new ListOffsetsRequestData.ListOffsetsPartition()
                                                        .setPartitionIndex(in.id.partition())
                                                        .setCurrentLeaderEpoch(
                                                                in.assigned().leaderEpoch())
                                                        .setTimestamp(timestamp))));
        send(
                in,
                request,
                LIST_OFFSETS_VERSION,
                ListOffsetsResponseData.class,
                (promise, response) -> {
                    var result = response.topics().getFirst().partitions().getFirst();
                    requireIntact(in, result.errorCode(), result);
                    if (result.errorCode() == Errors.NONE.code()) {
                        lookups++;
                        checkLookup(promise, timestamp, result.offset(), result.timestamp());
                    }
                });
    }

    private void checkLookup(Promise promise, long wanted, long offset, long timestamp) {
        TierModel in = promise.model;
        in.checkStart("a lookup", 0);
        Entry found = in.entry(offset);
        Predicate<Entry> isBetter =
                wanted == MAX_TIMESTAMP
                        // The newest record is not reported until it is replicated.
                        ? each ->
                                found != null
                                        && (each.timestamp() > timestamp
                                                || (each.timestamp() == timestamp
                                                        && each.offset() < offset))
                        : each ->
                                each.timestamp() >= wanted
                                        && (found == null || each.offset() < offset);
        Entry better =
                in.liveBefore(promise.endOffset).stream().filter(isBetter).findFirst().orElse(null);
        boolean isValid =
                offset < 0
                        || (found != null
                                && found.timestamp() == timestamp
                                && timestamp >= wanted
                                && offset >= promise.mustStartAt);
        if (!isValid || better != null) {
            throw new Violation(
                    "the lookup of %d in %s returns offset %d at %d, which is %s, instead of %s",
                    wanted, in, offset, timestamp, found, better);
        }
        if (isOnlyUploaded(in, offset)) {
            stage.mark(TierPath.UPLOADED_RECORD_FOUND_BY_TIME);
        }
    }
}
