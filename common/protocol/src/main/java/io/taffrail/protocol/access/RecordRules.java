package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.IDEMPOTENT_WRITE;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.kernel.access.Operation.TWO_PHASE_COMMIT;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * Authorizes requests to partition leaders. Fetch is not included: it has sessions, so its handler
 * authorizes each partition that it reads.
 */
final class RecordRules {

    private static final short DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final long UNKNOWN = -1;

    private RecordRules() {}

    static AuthorizationResult produce(AuthorizationContext context) {
        var request = context.request(ProduceRequestData.class);
        String transactionalId = request.transactionalId();
        if (transactionalId != null
                && !context.allows(WRITE, ResourceKind.TRANSACTIONAL_ID, transactionalId)) {
            return context.reject(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
        AuthorizedParts<TopicProduceData> topics =
                AuthorizedParts.of(
                        request.topicData(),
                        topic -> context.allowsTopic(WRITE, topic.name(), topic.topicId()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        if (request.acks() == 0) {
            // With acks=0 the producer reads no response, but notices a closed connection.
            return new AuthorizationResult.Rejected(null);
        }
        topics.removeDeniedFrom(request.topicData());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                ProduceResponseData.class,
                new ProduceResponseData(),
                response -> {
                    topics.rejected()
                            .forEach(topic -> response.responses().add(denied(context, topic)));
                    return response;
                });
    }

    private static TopicProduceResponse denied(
            AuthorizationContext context, TopicProduceData topic) {
        // Do not reveal the name to a caller that knows only the id.
        String known = topic.name().isEmpty() ? topic.topicId().toString() : topic.name();
        String why = context.denialMessage(WRITE, ResourceKind.TOPIC, known);
        List<PartitionProduceResponse> partitions =
                topic.partitionData().stream()
                        .map(data ->
                                new PartitionProduceResponse()
                                        .setIndex(data.index())
                                        .setErrorCode(DENIED)
                                        .setErrorMessage(why)
                                        .setBaseOffset(UNKNOWN)
                                        .setLogStartOffset(UNKNOWN))
                        .toList();
        return new TopicProduceResponse()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitionResponses(partitions);
    }

    static AuthorizationResult initProducerId(AuthorizationContext context) {
        var request = context.request(InitProducerIdRequestData.class);
        String transactionalId = request.transactionalId();
        if (transactionalId != null) {
            boolean isAllowed =
                    context.allows(WRITE, ResourceKind.TRANSACTIONAL_ID, transactionalId)
                            && (!request.enable2Pc()
                                    || context.allows(
                                            TWO_PHASE_COMMIT,
                                            ResourceKind.TRANSACTIONAL_ID,
                                            transactionalId));
            return isAllowed
                    ? AuthorizationResult.ALLOWED
                    : context.reject(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
        boolean isAllowed =
                context.access().allowsOnCluster(IDEMPOTENT_WRITE)
                        || context.access().allowsAny(WRITE, ResourceKind.TOPIC);
        return isAllowed
                ? AuthorizationResult.ALLOWED
                : context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    static AuthorizationResult listOffsets(AuthorizationContext context) {
        var request = context.request(ListOffsetsRequestData.class);
        AuthorizedParts<ListOffsetsTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(DESCRIBE, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                ListOffsetsResponseData.class,
                new ListOffsetsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.rejected().forEach(topic -> all.add(denied(topic)));
                    return response.setTopics(all);
                });
    }

    private static ListOffsetsTopicResponse denied(ListOffsetsTopic topic) {
        return new ListOffsetsTopicResponse()
                .setName(topic.name())
                .setPartitions(
                        topic.partitions().stream()
                                .map(partition ->
                                        new ListOffsetsPartitionResponse()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(DENIED)
                                                .setOffset(UNKNOWN)
                                                .setTimestamp(UNKNOWN))
                                .toList());
    }

    /** Followers need CLUSTER_ACTION on the cluster; consumers need DESCRIBE on the topic. */
    static AuthorizationResult offsetForLeaderEpoch(AuthorizationContext context) {
        var request = context.request(OffsetForLeaderEpochRequestData.class);
        if (context.access().allowsOnCluster(CLUSTER_ACTION)) {
            return AuthorizationResult.ALLOWED;
        }
        AuthorizedParts<OffsetForLeaderTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(DESCRIBE, topic.topic()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        topics.removeDeniedFrom(request.topics());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                OffsetForLeaderEpochResponseData.class,
                new OffsetForLeaderEpochResponseData(),
                response -> {
                    topics.rejected().forEach(topic -> response.topics().add(denied(topic)));
                    return response;
                });
    }

    private static OffsetForLeaderTopicResult denied(OffsetForLeaderTopic topic) {
        return new OffsetForLeaderTopicResult()
                .setTopic(topic.topic())
                .setPartitions(
                        topic.partitions().stream()
                                .map(partition ->
                                        new EpochEndOffset()
                                                .setPartition(partition.partition())
                                                .setErrorCode(DENIED))
                                .toList());
    }

    static AuthorizationResult deleteRecords(AuthorizationContext context) {
        var request = context.request(DeleteRecordsRequestData.class);
        AuthorizedParts<DeleteRecordsTopic> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(DELETE, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        request.setTopics(topics.allowed());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                DeleteRecordsResponseData.class,
                new DeleteRecordsResponseData(),
                response -> {
                    topics.rejected().forEach(topic -> response.topics().add(denied(topic)));
                    return response;
                });
    }

    private static DeleteRecordsTopicResult denied(DeleteRecordsTopic topic) {
        var result = new DeleteRecordsTopicResult().setName(topic.name());
        topic.partitions()
                .forEach(partition ->
                        result.partitions()
                                .add(
                                        new DeleteRecordsPartitionResult()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setLowWatermark(UNKNOWN)
                                                .setErrorCode(DENIED)));
        return result;
    }

    static AuthorizationResult describeProducers(AuthorizationContext context) {
        var request = context.request(DescribeProducersRequestData.class);
        AuthorizedParts<TopicRequest> topics =
                AuthorizedParts.of(
                        request.topics(), topic -> context.allowsTopic(READ, topic.name()));
        if (topics == null) {
            return AuthorizationResult.ALLOWED;
        }
        topics.removeDeniedFrom(request.topics());
        return AuthorizationResult.amended(
                topics.hasAllowed(),
                DescribeProducersResponseData.class,
                new DescribeProducersResponseData(),
                response -> {
                    var all = new ArrayList<>(response.topics());
                    topics.rejected().forEach(topic -> all.add(denied(context, topic)));
                    return response.setTopics(all);
                });
    }

    private static TopicResponse denied(AuthorizationContext context, TopicRequest topic) {
        String why = context.denialMessage(READ, ResourceKind.TOPIC, topic.name());
        return new TopicResponse()
                .setName(topic.name())
                .setPartitions(
                        topic.partitionIndexes().stream()
                                .map(index ->
                                        new PartitionResponse()
                                                .setPartitionIndex(index)
                                                .setErrorCode(DENIED)
                                                .setErrorMessage(why))
                                .toList());
    }
}
