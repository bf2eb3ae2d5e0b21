package io.taffrail.protocol.access;

import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests for the first partition of each given topic. */
final class Requests {

    private Requests() {}

    static ApiMessage produce(List<String> topics) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1_000);
        for (String topic : topics) {
            request.topicData()
                    .add(
                            new TopicProduceData()
                                    .setName(topic)
                                    .setPartitionData(List.of(new PartitionProduceData())));
        }
        return request;
    }

    static ApiMessage listOffsets(List<String> topics) {
        return new ListOffsetsRequestData()
                .setTopics(
                        topics.stream()
                                .map(topic ->
                                        new ListOffsetsTopic()
                                                .setName(topic)
                                                .setPartitions(List.of(new ListOffsetsPartition())))
                                .toList());
    }

    static ApiMessage offsetForLeaderEpoch(List<String> topics) {
        var request = new OffsetForLeaderEpochRequestData();
        for (String topic : topics) {
            request.topics()
                    .add(
                            new OffsetForLeaderTopic()
                                    .setTopic(topic)
                                    .setPartitions(List.of(new OffsetForLeaderPartition())));
        }
        return request;
    }

    static ApiMessage deleteRecords(List<String> topics) {
        return new DeleteRecordsRequestData()
                .setTopics(
                        topics.stream()
                                .map(topic ->
                                        new DeleteRecordsTopic()
                                                .setName(topic)
                                                .setPartitions(
                                                        List.of(new DeleteRecordsPartition())))
                                .toList());
    }

    static ApiMessage describeProducers(List<String> topics) {
        return new DescribeProducersRequestData()
                .setTopics(
                        new DescribeProducersRequestData.TopicRequestCollection(
                                topics.stream()
                                        .map(topic ->
                                                new DescribeProducersRequestData.TopicRequest()
                                                        .setName(topic)
                                                        .setPartitionIndexes(List.of(0)))
                                        .toList()));
    }

    static ApiMessage metadata(List<String> topics) {
        return new MetadataRequestData()
                .setTopics(
                        topics.stream()
                                .map(topic -> new MetadataRequestTopic().setName(topic))
                                .toList());
    }

    static ApiMessage describeTopicPartitions(List<String> topics) {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(
                        topics.stream()
                                .map(topic ->
                                        new DescribeTopicPartitionsRequestData.TopicRequest()
                                                .setName(topic))
                                .toList());
    }

    static ApiMessage createTopics(List<String> topics) {
        var request = new CreateTopicsRequestData();
        for (String topic : topics) {
            request.topics()
                    .add(
                            new CreatableTopic()
                                    .setName(topic)
                                    .setNumPartitions(1)
                                    .setReplicationFactor((short) 1));
        }
        return request;
    }

    static ApiMessage createPartitions(List<String> topics) {
        var request = new CreatePartitionsRequestData();
        for (String topic : topics) {
            request.topics()
                    .add(
                            new CreatePartitionsTopic()
                                    .setName(topic)
                                    .setCount(2)
                                    .setAssignments(null));
        }
        return request;
    }

    static ApiMessage deleteTopics(List<String> topics) {
        return new DeleteTopicsRequestData()
                .setTopics(
                        topics.stream()
                                .map(topic -> new DeleteTopicState().setName(topic))
                                .toList());
    }

    static ApiMessage deleteTopicsByName(List<String> topics) {
        return new DeleteTopicsRequestData().setTopicNames(topics);
    }

    static ApiMessage describeConfigs(List<String> topics) {
        return new DescribeConfigsRequestData()
                .setResources(
                        topics.stream()
                                .map(topic ->
                                        new DescribeConfigsResource()
                                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                                .setResourceName(topic))
                                .toList());
    }

    static ApiMessage alterConfigs(List<String> topics) {
        var request = new AlterConfigsRequestData();
        for (String topic : topics) {
            request.resources()
                    .add(
                            new AlterConfigsRequestData.AlterConfigsResource()
                                    .setResourceType(ConfigResource.Type.TOPIC.id())
                                    .setResourceName(topic));
        }
        return request;
    }

    static ApiMessage alterConfigsIncrementally(List<String> topics) {
        var request = new IncrementalAlterConfigsRequestData();
        for (String topic : topics) {
            request.resources()
                    .add(
                            new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                    .setResourceType(ConfigResource.Type.TOPIC.id())
                                    .setResourceName(topic));
        }
        return request;
    }
}
