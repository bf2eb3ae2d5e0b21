package io.taffrail.broker.api;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.BatchOrder;
import io.taffrail.broker.storage.validation.RecordErrorLimit;
import io.taffrail.broker.storage.validation.RecordFault;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.RestoredRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Produce 3–13 (KIP-98 idempotence and transactions, KIP-890, KIP-467 record errors, KIP-516 topic
 * IDs, KIP-951 leader hints). The records are passed to the partition's loop as slices of the
 * request frame. Only coordinators can write to their topics, each in the epoch in which it owns
 * the partition.
 */
final class ProduceHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.PRODUCE, 3, 13);
    private static final int TOPIC_IDS_FROM = 13;
    private static final int CURRENT_LEADER_FROM = 10;
    private static final short ALL = -1;

    /** Used with acks=0, where the request's timeout is meaningless and may be 0. */
    private static final int NO_ACKS_TIMEOUT_MS = 30_000;

    private final Partitions partitions;
    private final Supplier<MetadataImage> images;
    private final RecentRejections rejections;
    private final RejectedBatches rejectedBatches;
    private final ProducedTransactions transactions;

    ProduceHandler(
            Partitions partitions,
            Supplier<MetadataImage> images,
            RecentRejections rejections,
            RejectedBatches rejectedBatches,
            ProducedTransactions transactions) {
        this.partitions = partitions;
        this.images = images;
        this.rejections = rejections;
        this.rejectedBatches = rejectedBatches;
        this.transactions = transactions;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ProduceRequestData.class);
        var operation = new ProduceOperation(exchange, request);
        boolean isValidAcks = request.acks() == ALL || request.acks() == 0 || request.acks() == 1;
        if (!isValidAcks) {
            operation.rejectAll(
                    new Rejection(
                            ErrorCode.INVALID_REQUIRED_ACKS,
                            "invalid acks value " + request.acks() + ": use -1 (all), 1 or 0"));
            return;
        }
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData data : topic.partitionData()) {
                append(exchange, request, operation, topic, data);
            }
        }
        operation.onPartDone();
    }

    private void append(
            Exchange exchange,
            ProduceRequestData request,
            ProduceOperation operation,
            TopicProduceData topic,
            PartitionProduceData data) {
        PartitionProduceResponse partitionResponse = operation.addPartitionResponse(topic, data);
        boolean byId = exchange.version() >= TOPIC_IDS_FROM;
        Partition partition =
                byId
                        ? partitions.find(WireIds.java(topic.topicId()), data.index())
                        : partitions.find(topic.name(), data.index());
        ByteBuffer records =
                data.records() instanceof MemoryRecords memory ? memory.buffer() : null;
        BatchOrder order =
                rejectedBatches.of(
                        exchange.peer(),
                        byId ? topic.topicId() : topic.name(),
                        data.index(),
                        records);
        if (partition == null) {
            Rejection notHere = notFound(byId, topic, data.index());
            order.onRejected(notHere);
            operation.reject(partitionResponse, notHere);
            return;
        }
        boolean hasCopiedKeys = RestoredRecords.areIn(request) && takesCopiedKeys(partition);
        if (records != null && RestoredRecords.areIn(request) && !hasCopiedKeys) {
            restore(exchange, operation, partitionResponse, partition, records);
            return;
        }
        if (records == null || !records.hasRemaining()) {
            operation.reject(
                    partitionResponse,
                    new Rejection(
                            ErrorCode.INVALID_RECORD,
                            "no records were sent for partition " + partition.id()));
            return;
        }
        boolean isCoordinated = CoordinatedTopics.contains(partition.id().topic());
        if (isCoordinated && !isFromCoordinator(records)) {
            operation.reject(
                    partitionResponse,
                    new Rejection(
                            ErrorCode.INVALID_TOPIC_EXCEPTION,
                            "only the coordinator can write to "
                                    + partition.id()
                                    + ": commit offsets through the consumer group instead"));
            return;
        }
        boolean isFromMirror =
                (hasCopiedKeys || partition.id().topic().equals(MirrorStatus.TOPIC))
                        && exchange.access().isUnlimited();
        Rejection writeRejection =
                isFromMirror ? null : partitions.writeRejection(partition, exchange::isFromNode);
        if (writeRejection != null) {
            operation.reject(partitionResponse, writeRejection);
            return;
        }
        boolean isTransactional = isTransactional(records);
        String transactionalId = request.transactionalId();
        Rejection rejection =
                isTransactional
                        ? ProducedTransactions.rejection(partition.id(), transactionalId)
                        : null;
        if (rejection != null) {
            operation.reject(partitionResponse, rejection);
            return;
        }
        AppendOrigin origin =
                isCoordinated
                        ? AppendOrigin.COORDINATOR
                        : isTransactional
                                ? ProducedTransactions.originOf(exchange.version())
                                : AppendOrigin.CLIENT;
        exchange.frame().retain();
        operation.expectOneMore();
        partition.append(
                new PendingAppend(
                        new AppendRequest(
                                records, origin, exchange.peer(), exchange.quota(), order),
                        acksOf(request),
                        exchange.receivedNs()
                                + (request.acks() == 0 ? NO_ACKS_TIMEOUT_MS : request.timeoutMs())
                                        * 1_000_000L,
                        exchange.frame()::release,
                        result ->
                                operation.onResult(
                                        partitionResponse, partition, order.report(result)),
                        null,
                        isTransactional && transactionalId != null
                                ? transactions.of(
                                        exchange.version(),
                                        transactionalId,
                                        partition.id(),
                                        records)
                                : null,
                        exchange.asWriteSource()));
    }

    /** A mirror appends the source's idempotency keys to the cluster's own. */
    private boolean takesCopiedKeys(Partition partition) {
        MetadataImage image = images.get();
        return partition.id().topic().equals(IdempotencyTopic.NAME)
                && image.topic(partition.id().topicId()) != null
                && !image.configs(ConfigResource.topic(IdempotencyTopic.NAME))
                        .containsKey(BackupConfigs.IN_PROGRESS);
    }

    /** The records are not validated, so only a super user may send them. */
    private void restore(
            Exchange exchange,
            ProduceOperation operation,
            PartitionProduceResponse partitionResponse,
            Partition partition,
            ByteBuffer records) {
        if (!exchange.access().isUnlimited()) {
            operation.reject(
                    partitionResponse,
                    new Rejection(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            "only a super user can restore or mirror " + partition.id()));
            return;
        }
        exchange.frame().retain();
        operation.expectOneMore();
        partition.append(
                new PendingAppend(
                        new AppendRequest(records, AppendOrigin.RESTORE, exchange.peer()),
                        Acks.ALL,
                        exchange.receivedNs() + operation.request.timeoutMs() * 1_000_000L,
                        exchange.frame()::release,
                        result -> {
                            if (result instanceof Appended done && done.isDuplicate()) {
                                RestoredRecords.markSkipped(partitionResponse);
                            }
                            operation.onResult(partitionResponse, partition, result);
                        },
                        null,
                        null,
                        exchange.asWriteSource()));
    }

    /**
     * Treats acks=0 as acks=1, so that the connection's next request of another type waits for the
     * write.
     */
    private static Acks acksOf(ProduceRequestData request) {
        return request.acks() == ALL ? Acks.ALL : Acks.LEADER;
    }

    /**
     * Only a coordinator sets the leader epoch in a batch. Clients leave that to the broker and
     * send -1 (librdkafka: 0), and no coordinator partition has an owner in epoch 0.
     */
    private static boolean isFromCoordinator(ByteBuffer records) {
        return records.remaining() >= BatchHeader.SIZE_BYTES
                && new BatchHeader().wrap(records, records.position()).partitionLeaderEpoch() > 0;
    }

    private static boolean isTransactional(ByteBuffer records) {
        return records.remaining() >= BatchHeader.SIZE_BYTES
                && BatchHeader.isTransactional(records, records.position());
    }

    /** The error for a partition that is not on this broker. */
    private Rejection notFound(boolean byId, TopicProduceData topic, int index) {
        return byId
                ? new Rejection(
                        partitions.notFoundError(WireIds.java(topic.topicId()), index),
                        "partition "
                                + index
                                + " of topic id "
                                + topic.topicId()
                                + " is not on this broker")
                : new Rejection(
                        partitions.notFoundError(topic.name(), index),
                        "partition " + topic.name() + "-" + index + " is not on this broker");
    }

    /** A produce request in progress. Counts the partitions whose result is outstanding. */
    private final class ProduceOperation {
        private final Exchange exchange;
        private final ProduceRequestData request;
        private final ProduceResponseData response = new ProduceResponseData();
        // Starts at one for the handler itself, so that an early result cannot complete the
        // request.
        private final AtomicInteger openParts = new AtomicInteger(1);
        private final RecordErrorLimit recordErrorLimit = new RecordErrorLimit();
        private volatile boolean failed;

        ProduceOperation(Exchange exchange, ProduceRequestData request) {
            this.exchange = exchange;
            this.request = request;
        }

        void expectOneMore() {
            openParts.incrementAndGet();
        }

        PartitionProduceResponse addPartitionResponse(
                TopicProduceData topic, PartitionProduceData data) {
            var topicResponse = response.responses().find(topic.name(), topic.topicId());
            if (topicResponse == null) {
                topicResponse =
                        new TopicProduceResponse()
                                .setName(topic.name())
                                .setTopicId(topic.topicId());
                response.responses().add(topicResponse);
            }
            var partitionResponse =
                    new PartitionProduceResponse()
                            .setIndex(data.index())
                            .setBaseOffset(-1)
                            .setLogStartOffset(-1);
            topicResponse.partitionResponses().add(partitionResponse);
            return partitionResponse;
        }

        void rejectAll(Rejection rejection) {
            for (TopicProduceData topic : request.topicData()) {
                for (PartitionProduceData data : topic.partitionData()) {
                    reject(addPartitionResponse(topic, data), rejection);
                }
            }
            onPartDone();
        }

        void reject(PartitionProduceResponse partitionResponse, Rejection rejection) {
            failed = true;
            partitionResponse
                    .setErrorCode(ErrorTable.code(rejection.reason()))
                    .setErrorMessage(rejection.message());
        }

        private static void addRecordErrors(
                PartitionProduceResponse partitionResponse, List<RecordFault> records) {
            for (RecordFault fault : records) {
                partitionResponse
                        .recordErrors()
                        .add(
                                new BatchIndexAndErrorMessage()
                                        .setBatchIndex(fault.index())
                                        .setBatchIndexErrorMessage(fault.message()));
            }
        }

        void onResult(
                PartitionProduceResponse partitionResponse,
                Partition partition,
                AppendResult result) {
            switch (result) {
                case Appended appended ->
                        partitionResponse
                                .setBaseOffset(appended.firstOffset())
                                .setLogAppendTimeMs(appended.logAppendTimeMs())
                                .setLogStartOffset(startOffset(partition, appended));
                case Rejected rejected -> {
                    Rejected limited = recordErrorLimit.limit(rejected);
                    reject(partitionResponse, limited.rejected());
                    rejections.record(partition.id().topic(), rejected.rejected());
                    addRecordErrors(partitionResponse, limited.records());
                    if (rejected.rejected().reason() == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
                        setCurrentLeader(partitionResponse, partition);
                    }
                }
            }
            onPartDone();
        }

        private void setCurrentLeader(
                PartitionProduceResponse partitionResponse, Partition partition) {
            if (exchange.version() < CURRENT_LEADER_FROM) {
                return;
            }
            MetadataImage image = images.get();
            PartitionImage assigned =
                    image.partition(partition.id().topicId(), partition.id().partition());
            var leader = assigned == null ? null : image.node(assigned.leader());
            var endpoint = leader == null ? null : Listeners.endpoint(leader, exchange.listener());
            if (assigned != null && leader != null && endpoint != null) {
                partitionResponse.setCurrentLeader(
                        new LeaderIdAndEpoch()
                                .setLeaderId(assigned.leader())
                                .setLeaderEpoch(assigned.leaderEpoch()));
                synchronized (response) {
                    addEndpoint(leader.id(), endpoint.host(), endpoint.port(), leader.rack());
                }
            }
        }

        private void addEndpoint(int id, String host, int port, @Nullable String rack) {
            if (response.nodeEndpoints().find(id) == null) {
                response.nodeEndpoints()
                        .add(
                                new NodeEndpoint()
                                        .setNodeId(id)
                                        .setHost(host)
                                        .setPort(port)
                                        .setRack(rack));
            }
        }

        void onPartDone() {
            if (openParts.decrementAndGet() > 0) {
                return;
            }
            if (request.acks() != 0) {
                exchange.respond(response);
            } else if (failed) {
                // As in Kafka, closing the connection is the only way to report an error to such a
                // producer.
                exchange.closeConnection("a produce request with acks=0 failed");
            } else {
                exchange.respondNothing();
            }
        }
    }

    /** The log reports only its local start. */
    private static long startOffset(Partition partition, Appended appended) {
        PartitionView view = partition.view();
        return view == null || view.remote() == null
                ? appended.logStartOffset()
                : view.startOffset();
    }
}
