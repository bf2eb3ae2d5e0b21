package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Authorizes transaction requests, which require a permission on the transactional id and then on
 * each topic and group.
 */
final class TransactionRules {

    private static final Errors DENIED = Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    private static final short TOPIC_DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final int OF_NODES_FROM = 4;

    private TransactionRules() {}

    private static boolean mayWrite(Asked asked, String transactionalId) {
        return asked.allows(WRITE, ResourceKind.TRANSACTIONAL_ID, transactionalId);
    }

    /** Clients send the older versions. If any topic is denied, no partition is added. */
    static Ruling addPartitions(Asked asked) {
        if (asked.version() >= OF_NODES_FROM) {
            return asked.access().allowsOnCluster(CLUSTER_ACTION)
                    ? Ruling.PASSED
                    : asked.refused(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        var request = asked.request(AddPartitionsToTxnRequestData.class);
        if (!mayWrite(asked, request.v3AndBelowTransactionalId())) {
            return asked.refused(DENIED);
        }
        Split<AddPartitionsToTxnTopic> topics =
                Split.of(
                        request.v3AndBelowTopics(),
                        topic -> asked.allowsTopic(WRITE, topic.name()));
        if (topics == null) {
            return Ruling.PASSED;
        }
        var results = new AddPartitionsToTxnTopicResultCollection();
        topics.refused().forEach(topic -> results.add(result(topic, TOPIC_DENIED)));
        topics.allowed()
                .forEach(
                        topic -> results.add(result(topic, Errors.OPERATION_NOT_ATTEMPTED.code())));
        return new Ruling.Refused(
                new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(results));
    }

    private static AddPartitionsToTxnTopicResult result(AddPartitionsToTxnTopic topic, short code) {
        var result = new AddPartitionsToTxnTopicResult().setName(topic.name());
        topic.partitions()
                .forEach(partition ->
                        result.resultsByPartition()
                                .add(
                                        new AddPartitionsToTxnPartitionResult()
                                                .setPartitionIndex(partition)
                                                .setPartitionErrorCode(code)));
        return result;
    }

    static Ruling addOffsets(Asked asked) {
        var request = asked.request(AddOffsetsToTxnRequestData.class);
        if (!mayWrite(asked, request.transactionalId())) {
            return asked.refused(DENIED);
        }
        return asked.allows(READ, ResourceKind.GROUP, request.groupId())
                ? Ruling.PASSED
                : asked.refused(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    static Ruling end(Asked asked) {
        return mayWrite(asked, asked.request(EndTxnRequestData.class).transactionalId())
                ? Ruling.PASSED
                : asked.refused(DENIED);
    }

    static Ruling commitOffsets(Asked asked) {
        var request = asked.request(TxnOffsetCommitRequestData.class);
        if (!mayWrite(asked, request.transactionalId())) {
            return asked.refused(DENIED);
        }
        if (!asked.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return asked.refused(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        Split<TxnOffsetCommitRequestTopic> topics =
                Split.of(request.topics(), topic -> asked.allowsTopic(READ, topic.name()));
        if (topics == null) {
            return Ruling.PASSED;
        }
        request.setTopics(topics.allowed());
        return Ruling.amended(
                topics.isAnythingLeft(),
                TxnOffsetCommitResponseData.class,
                new TxnOffsetCommitResponseData(),
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.refused().forEach(topic -> all.add(denied(topic)));
                    return response.setTopics(all);
                });
    }

    private static TxnOffsetCommitResponseTopic denied(TxnOffsetCommitRequestTopic topic) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setPartitions(
                        topic.partitions().stream()
                                .map(partition ->
                                        new TxnOffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(TOPIC_DENIED))
                                .toList());
    }

    /** Sent by coordinators, and by administrators who abort a hanging transaction (KIP-664). */
    static Ruling writeMarkers(Asked asked) {
        boolean isAllowed =
                asked.access().allowsOnCluster(CLUSTER_ACTION)
                        || asked.access().allowsOnCluster(ALTER);
        return isAllowed ? Ruling.PASSED : asked.refused(Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    /** Each transaction lists only the topics that the user may describe. */
    static Ruling describe(Asked asked) {
        var request = asked.request(DescribeTransactionsRequestData.class);
        Split<String> ids = Split.of(request.transactionalIds(), id -> mayDescribe(asked, id));
        if (ids != null) {
            request.setTransactionalIds(ids.allowed());
        }
        List<String> refused = ids == null ? List.of() : ids.refused();
        return Ruling.amended(
                ids == null || ids.isAnythingLeft(),
                DescribeTransactionsResponseData.class,
                new DescribeTransactionsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.transactionStates());
                    all.forEach(state ->
                            state.topics()
                                    .removeIf(
                                            topic -> !asked.allowsTopic(DESCRIBE, topic.topic())));
                    refused.forEach(id ->
                            all.add(
                                    new TransactionState()
                                            .setTransactionalId(id)
                                            .setErrorCode(DENIED.code())));
                    return response.setTransactionStates(all);
                });
    }

    private static boolean mayDescribe(Asked asked, String transactionalId) {
        return asked.allows(DESCRIBE, ResourceKind.TRANSACTIONAL_ID, transactionalId);
    }

    static Ruling list(Asked asked) {
        return Ruling.filtered(
                ListTransactionsResponseData.class,
                response ->
                        response.setTransactionStates(
                                response.transactionStates().stream()
                                        .filter(state ->
                                                mayDescribe(asked, state.transactionalId()))
                                        .toList()));
    }
}
