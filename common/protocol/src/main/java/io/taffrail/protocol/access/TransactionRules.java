package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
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
    private static final int FIRST_NODE_VERSION = 4;

    private TransactionRules() {}

    private static boolean mayWrite(AuthorizationContext context, String transactionalId) {
        return context.allows(WRITE, ResourceKind.TRANSACTIONAL_ID, transactionalId);
    }

    /** Clients send the older versions. If any topic is denied, no partition is added. */
    static AuthorizationResult addPartitions(AuthorizationContext context) {
        if (context.version() >= FIRST_NODE_VERSION) {
            return context.access().allowsOnCluster(CLUSTER_ACTION)
                    ? AuthorizationResult.ALLOWED
                    : context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        var request = context.request(AddPartitionsToTxnRequestData.class);
        if (!mayWrite(context, request.v3AndBelowTransactionalId())) {
            return context.reject(DENIED);
        }
        AuthorizedParts<AddPartitionsToTxnTopic> topics =
                AuthorizedParts.of(
                        request.v3AndBelowTopics(),
                        topic -> context.allowsTopic(WRITE, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        var results = new AddPartitionsToTxnTopicResultCollection();
        topics.rejected().forEach(topic -> results.add(result(topic, TOPIC_DENIED)));
        topics.allowed()
                .forEach(
                        topic -> results.add(result(topic, Errors.OPERATION_NOT_ATTEMPTED.code())));
        return new AuthorizationResult.Rejected(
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

    static AuthorizationResult addOffsets(AuthorizationContext context) {
        var request = context.request(AddOffsetsToTxnRequestData.class);
        if (!mayWrite(context, request.transactionalId())) {
            return context.reject(DENIED);
        }
        return context.allows(READ, ResourceKind.GROUP, request.groupId())
                ? AuthorizationResult.ALLOWED
                : context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    static AuthorizationResult end(AuthorizationContext context) {
        return mayWrite(context, context.request(EndTxnRequestData.class).transactionalId())
                ? AuthorizationResult.ALLOWED
                : context.reject(DENIED);
    }

    static AuthorizationResult commitOffsets(AuthorizationContext context) {
        var request = context.request(TxnOffsetCommitRequestData.class);
        if (!mayWrite(context, request.transactionalId())) {
            return context.reject(DENIED);
        }
        if (!context.allows(READ, ResourceKind.GROUP, request.groupId())) {
            return context.reject(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        AuthorizedParts<TxnOffsetCommitRequestTopic> topics =
                AuthorizedParts.of(
                        request.topics(),
                        topic -> context.allowsTopic(READ, topic.name(), topic.topicId()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                TxnOffsetCommitResponseData.class,
                new TxnOffsetCommitResponseData(),
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.rejected().forEach(topic -> all.add(denied(topic)));
                    return response.setTopics(all);
                });
    }

    private static TxnOffsetCommitResponseTopic denied(TxnOffsetCommitRequestTopic topic) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(
                        topic.partitions().stream()
                                .map(partition ->
                                        new TxnOffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(TOPIC_DENIED))
                                .toList());
    }

    /** Sent by coordinators, and by administrators who abort a hanging transaction (KIP-664). */
    static AuthorizationResult writeMarkers(AuthorizationContext context) {
        boolean isAllowed =
                context.access().allowsOnCluster(CLUSTER_ACTION)
                        || context.access().allowsOnCluster(ALTER);
        return isAllowed
                ? AuthorizationResult.ALLOWED
                : context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    /** Each transaction lists only the topics that the user may describe. */
    static AuthorizationResult describe(AuthorizationContext context) {
        var request = context.request(DescribeTransactionsRequestData.class);
        AuthorizedParts<String> ids =
                AuthorizedParts.of(request.transactionalIds(), id -> mayDescribe(context, id));
        if (ids != null) {
            request.setTransactionalIds(ids.allowed());
        }
        List<String> rejected = ids == null ? List.of() : ids.rejected();
        UnaryOperator<DescribeTransactionsResponseData> completed =
                response -> {
                    var all = new ArrayList<>(response.transactionStates());
                    all.forEach(state ->
                            state.topics()
                                    .removeIf(topic ->
                                            !context.allowsTopic(DESCRIBE, topic.topic())));
                    rejected.forEach(id ->
                            all.add(
                                    new TransactionState()
                                            .setTransactionalId(id)
                                            .setErrorCode(DENIED.code())));
                    return response.setTransactionStates(all);
                };
        return ids == null
                ? AuthorizationResult.filtered(DescribeTransactionsResponseData.class, completed)
                : AuthorizationResult.amended(
                        ids.hasAllowed(),
                        DescribeTransactionsResponseData.class,
                        new DescribeTransactionsResponseData(),
                        completed);
    }

    private static boolean mayDescribe(AuthorizationContext context, String transactionalId) {
        return context.allows(DESCRIBE, ResourceKind.TRANSACTIONAL_ID, transactionalId);
    }

    static AuthorizationResult list(AuthorizationContext context) {
        return AuthorizationResult.filtered(
                ListTransactionsResponseData.class,
                response ->
                        response.setTransactionStates(
                                response.transactionStates().stream()
                                        .filter(state ->
                                                mayDescribe(context, state.transactionalId()))
                                        .toList()));
    }
}
