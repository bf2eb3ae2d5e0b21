package io.taffrail.bench.conformance;

import io.taffrail.kernel.runtime.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/** The requests of one sequence, whose name is its transactional id, group id and record key. */
final class TransactionRequests {

    /** A producer id with its epoch. */
    record Identity(long id, short epoch) {
        static final Identity NONE = new Identity(-1, (short) -1);
    }

    /** No transaction times out during a run. */
    private static final int TRANSACTION_TIMEOUT_MS = 600_000;

    private static final Duration RETRY_LIMIT = Duration.ofSeconds(60);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

    /** Errors that depend on timing, and are therefore retried instead of compared. */
    private static final Set<Errors> TRANSIENT =
            Set.of(
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    Errors.COORDINATOR_NOT_AVAILABLE,
                    Errors.NOT_COORDINATOR,
                    Errors.CONCURRENT_TRANSACTIONS,
                    Errors.NOT_ENOUGH_REPLICAS,
                    Errors.NOT_LEADER_OR_FOLLOWER);

    private final Connections connections;
    private final TopicDescription topic;
    private final String name;
    private final Node ofGroup;
    private final Node ofTransaction;

    TransactionRequests(Connections connections, TopicDescription topic, String name) {
        this.connections = connections;
        this.topic = topic;
        this.name = name;
        this.ofGroup = coordinator(0);
        this.ofTransaction = coordinator(1);
    }

    private Node coordinator(int type) {
        var request = new FindCoordinatorRequestData().setKey(name).setKeyType((byte) type);
        return ((FindCoordinatorResponse) send(leader(0), request, 3)).node();
    }

    private Node leader(int partition) {
        return topic.partitions().get(partition).leader();
    }

    AbstractResponse init(int version, Identity expected) {
        return settled(
                send(
                        ofTransaction,
                        new InitProducerIdRequestData()
                                .setTransactionalId(name)
                                .setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS)
                                .setProducerId(expected.id())
                                .setProducerEpoch(expected.epoch()),
                        version));
    }

    AbstractResponse addPartition(int version, Identity as, int partition) {
        var request =
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(name)
                        .setV3AndBelowProducerId(as.id())
                        .setV3AndBelowProducerEpoch(as.epoch());
        request.v3AndBelowTopics()
                .add(
                        new AddPartitionsToTxnTopic()
                                .setName(topic.name())
                                .setPartitions(List.of(partition)));
        return send(ofTransaction, request, version);
    }

    AbstractResponse produce(int version, Identity as, int partition, int sequence, int value) {
        var record =
                new SimpleRecord(
                        Clock.system().nowMs(),
                        name.getBytes(StandardCharsets.UTF_8),
                        Integer.toString(value).getBytes(StandardCharsets.UTF_8));
        var records =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE, as.id(), as.epoch(), sequence, record);
        var request =
                new ProduceRequestData()
                        .setTransactionalId(name)
                        .setAcks((short) -1)
                        .setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic.name())
                                .setPartitionData(
                                        List.of(
                                                new PartitionProduceData()
                                                        .setIndex(partition)
                                                        .setRecords(records))));
        return send(leader(partition), request, version);
    }

    AbstractResponse addOffsets(int version, Identity as) {
        return send(
                ofTransaction,
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(name)
                        .setGroupId(name)
                        .setProducerId(as.id())
                        .setProducerEpoch(as.epoch()),
                version);
    }

    AbstractResponse commitInTransaction(int version, Identity as, int partition, int offset) {
        var one =
                new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset);
        return send(
                ofGroup,
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(name)
                        .setGroupId(name)
                        .setProducerId(as.id())
                        .setProducerEpoch(as.epoch())
                        .setTopics(
                                List.of(
                                        new TxnOffsetCommitRequestTopic()
                                                .setName(topic.name())
                                                .setPartitions(List.of(one)))),
                version);
    }

    AbstractResponse end(int version, Identity as, boolean commits) {
        return settled(
                send(
                        ofTransaction,
                        new EndTxnRequestData()
                                .setTransactionalId(name)
                                .setProducerId(as.id())
                                .setProducerEpoch(as.epoch())
                                .setCommitted(commits),
                        version));
    }

    AbstractResponse commit(int version, int partition, int offset) {
        var one =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset);
        return send(
                ofGroup,
                new OffsetCommitRequestData()
                        .setGroupId(name)
                        .setTopics(
                                List.of(
                                        new OffsetCommitRequestTopic()
                                                .setName(topic.name())
                                                .setPartitions(List.of(one)))),
                version);
    }

    /** The committed offset or the error of both partitions. */
    String fetchOffsets(int version, boolean requiresStable) {
        var both =
                new OffsetFetchRequestTopics()
                        .setName(topic.name())
                        .setPartitionIndexes(List.of(0, 1));
        var request =
                new OffsetFetchRequestData()
                        .setRequireStable(requiresStable)
                        .setGroups(
                                List.of(
                                        new OffsetFetchRequestGroup()
                                                .setGroupId(name)
                                                .setTopics(List.of(both))));
        return ((OffsetFetchResponseData) send(ofGroup, request, version).data())
                .groups().getFirst().topics().stream()
                        .flatMap(each -> each.partitions().stream())
                        .map(each ->
                                each.errorCode() == 0
                                        ? Long.toString(each.committedOffset())
                                        : Errors.forCode(each.errorCode()).name())
                        .collect(Collectors.joining(","));
    }

    /**
     * Kafka aborts the open transaction when it rejects a stale InitProducerId, and Taffrail does
     * not. Aborting it first keeps the two states comparable.
     */
    void abortUnlessOwnedBy(Identity expected) {
        TransactionState state = describe();
        var owner = new Identity(state.producerId(), state.producerEpoch());
        if (state.transactionState().equals("Ongoing")
                && expected.id() >= 0
                && expected.epoch() >= 0
                && !expected.equals(owner)) {
            end(4, owner, false);
        }
    }

    /** Waits for the markers, so that the next result does not depend on timing. */
    private AbstractResponse settled(AbstractResponse response) {
        var _ = retry(this::describe, state -> !state.transactionState().startsWith("Prepare"));
        return response;
    }

    private TransactionState describe() {
        var request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(name));
        return ((DescribeTransactionsResponseData) send(ofTransaction, request, 0).data())
                .transactionStates()
                .getFirst();
    }

    private AbstractResponse send(Node node, ApiMessage request, int version) {
        return retry(
                () -> connections.send(node, request, version),
                response -> Collections.disjoint(response.errorCounts().keySet(), TRANSIENT));
    }

    private <T> T retry(Supplier<T> attempt, Predicate<T> isFinal) {
        long startNs = System.nanoTime();
        while (true) {
            T result = attempt.get();
            if (isFinal.test(result)) {
                return result;
            }
            if (System.nanoTime() - startNs > RETRY_LIMIT.toNanos()) {
                throw new IllegalStateException(name + " still gets " + result);
            }
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        }
    }
}
