package io.taffrail.systemtest.access;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The requests that every user sends to both clusters, in this order. No response depends on an
 * earlier user's requests.
 */
final class Questions {

    private static final List<String> TOPICS = List.of("orders", "payments", "missing");
    private static final List<String> GROUPS = List.of("shop", "books");

    private Questions() {}

    /**
     * @param name without spaces, as in the recorded responses
     */
    record Question(String name, int version, Supplier<ApiMessage> request) {}

    static Question ask(String name, int version, Supplier<ApiMessage> request) {
        return new Question(name, version, request);
    }

    static List<Question> all() {
        return Stream.of(
                        ofRecords(),
                        ofGroups(),
                        ofTopics(),
                        AdminQuestions.ofTheCluster(),
                        AdminQuestions.ofAccess())
                .flatMap(questions -> questions)
                .toList();
    }

    private static Stream<Question> ofRecords() {
        return Stream.of(
                ask("Produce", 12, Questions::produce),
                ask("Fetch", 12, Questions::fetch),
                ask("ListOffsets", 8, Questions::listOffsets),
                ask("DeleteRecords", 2, Questions::deleteRecords),
                ask("DescribeProducers", 0, Questions::describeProducers),
                ask(
                        "InitProducerId",
                        4,
                        () -> new InitProducerIdRequestData().setTransactionalId(null)));
    }

    private static ApiMessage produce() {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(10_000);
        for (String topic : TOPICS) {
            request.topicData()
                    .add(
                            new TopicProduceData()
                                    .setName(topic)
                                    .setPartitionData(
                                            List.of(
                                                    new PartitionProduceData()
                                                            .setRecords(record()))));
        }
        return request;
    }

    private static MemoryRecords record() {
        return MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(1_700_000_000_000L, "k".getBytes(), new byte[9]));
    }

    private static ApiMessage fetch() {
        return new FetchRequestData()
                .setMaxWaitMs(0)
                .setMinBytes(0)
                .setTopics(
                        TOPICS.stream()
                                .map(topic ->
                                        new FetchTopic()
                                                .setTopic(topic)
                                                .setPartitions(
                                                        List.of(
                                                                new FetchPartition()
                                                                        .setPartitionMaxBytes(1))))
                                .toList());
    }

    private static ApiMessage listOffsets() {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(
                        TOPICS.stream()
                                .map(topic ->
                                        new ListOffsetsTopic()
                                                .setName(topic)
                                                .setPartitions(
                                                        List.of(
                                                                new ListOffsetsPartition()
                                                                        .setTimestamp(-2))))
                                .toList());
    }

    private static ApiMessage deleteRecords() {
        return new DeleteRecordsRequestData()
                .setTimeoutMs(10_000)
                .setTopics(
                        TOPICS.stream()
                                .map(topic ->
                                        new DeleteRecordsTopic()
                                                .setName(topic)
                                                .setPartitions(
                                                        List.of(new DeleteRecordsPartition())))
                                .toList());
    }

    private static ApiMessage describeProducers() {
        return new DescribeProducersRequestData()
                .setTopics(
                        new DescribeProducersRequestData.TopicRequestCollection(
                                TOPICS.stream()
                                        .map(topic ->
                                                new DescribeProducersRequestData.TopicRequest()
                                                        .setName(topic)
                                                        .setPartitionIndexes(List.of(0)))
                                        .toList()));
    }

    private static Stream<Question> ofGroups() {
        return Stream.of(
                ask(
                        "FindCoordinator",
                        4,
                        () -> new FindCoordinatorRequestData().setCoordinatorKeys(GROUPS)),
                ask("ListGroups", 4, ListGroupsRequestData::new),
                ask(
                        "DescribeGroups",
                        5,
                        () ->
                                new DescribeGroupsRequestData()
                                        .setGroups(GROUPS)
                                        .setIncludeAuthorizedOperations(true)),
                ask(
                        "DeleteGroups",
                        2,
                        () -> new DeleteGroupsRequestData().setGroupsNames(List.of("gone"))),
                ask(
                        "Heartbeat",
                        4,
                        () -> new HeartbeatRequestData().setGroupId("shop").setMemberId("nobody")),
                ask("OffsetFetch-all", 8, () -> offsetFetch(null)),
                ask("OffsetFetch", 8, () -> offsetFetch(TOPICS)),
                ask("OffsetCommit", 8, Questions::offsetCommit));
    }

    private static ApiMessage offsetFetch(List<String> topics) {
        List<OffsetFetchRequestGroup> groups = new ArrayList<>();
        for (String group : GROUPS) {
            groups.add(
                    new OffsetFetchRequestGroup()
                            .setGroupId(group)
                            .setTopics(
                                    topics == null
                                            ? null
                                            : topics.stream()
                                                    .map(topic ->
                                                            new OffsetFetchRequestTopics()
                                                                    .setName(topic)
                                                                    .setPartitionIndexes(
                                                                            List.of(0)))
                                                    .toList()));
        }
        return new OffsetFetchRequestData().setGroups(groups);
    }

    private static ApiMessage offsetCommit() {
        return new OffsetCommitRequestData()
                .setGroupId("shop")
                .setTopics(
                        TOPICS.stream()
                                .map(topic ->
                                        new OffsetCommitRequestTopic()
                                                .setName(topic)
                                                .setPartitions(
                                                        List.of(
                                                                new OffsetCommitRequestPartition())))
                                .toList());
    }

    private static Stream<Question> ofTopics() {
        return Stream.of(
                ask("Metadata-all", 12, () -> metadata(null)),
                ask("Metadata", 12, () -> metadata(TOPICS)),
                ask(
                        "DescribeTopicPartitions",
                        0,
                        () ->
                                new DescribeTopicPartitionsRequestData()
                                        .setTopics(
                                                TOPICS.stream()
                                                        .map(topic ->
                                                                new DescribeTopicPartitionsRequestData
                                                                                .TopicRequest()
                                                                        .setName(topic))
                                                        .toList())),
                ask("CreateTopics", 7, Questions::createTopics),
                ask("CreatePartitions", 3, Questions::createPartitions),
                ask("DeleteTopics", 6, Questions::deleteTopics),
                ask("DescribeConfigs", 4, Questions::describeConfigs),
                ask("IncrementalAlterConfigs", 1, Questions::alterConfigs));
    }

    private static ApiMessage metadata(List<String> topics) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(true)
                .setTopics(
                        topics == null
                                ? null
                                : topics.stream()
                                        .map(topic -> new MetadataRequestTopic().setName(topic))
                                        .toList());
    }

    private static ApiMessage createTopics() {
        var request = new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(10_000);
        for (String topic : List.of("orders", "alice-new", "payless")) {
            request.topics()
                    .add(
                            new CreatableTopic()
                                    .setName(topic)
                                    .setNumPartitions(2)
                                    .setReplicationFactor((short) 1));
        }
        return request;
    }

    private static ApiMessage createPartitions() {
        var request = new CreatePartitionsRequestData().setValidateOnly(true).setTimeoutMs(10_000);
        for (String topic : TOPICS) {
            request.topics()
                    .add(
                            new CreatePartitionsTopic()
                                    .setName(topic)
                                    .setCount(5)
                                    .setAssignments(null));
        }
        return request;
    }

    private static ApiMessage deleteTopics() {
        return new DeleteTopicsRequestData()
                .setTimeoutMs(10_000)
                .setTopics(
                        Stream.of("missing", "payless")
                                .map(topic -> new DeleteTopicState().setName(topic))
                                .toList());
    }

    private static ApiMessage describeConfigs() {
        var resources = new ArrayList<DescribeConfigsResource>();
        for (String topic : TOPICS) {
            resources.add(
                    new DescribeConfigsResource()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName(topic)
                            .setConfigurationKeys(List.of("retention.ms")));
        }
        resources.add(
                new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName("1")
                        .setConfigurationKeys(List.of("log.retention.ms")));
        return new DescribeConfigsRequestData().setResources(resources);
    }

    private static ApiMessage alterConfigs() {
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(true);
        for (String topic : List.of("orders", "payments")) {
            var configs = new AlterableConfigCollection();
            configs.add(new AlterableConfig().setName("retention.ms").setValue("60000"));
            request.resources()
                    .add(
                            new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                    .setResourceType(ConfigResource.Type.TOPIC.id())
                                    .setResourceName(topic)
                                    .setConfigs(configs));
        }
        return request;
    }
}
