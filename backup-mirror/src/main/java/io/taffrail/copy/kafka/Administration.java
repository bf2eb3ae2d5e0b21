package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ImportMetadataRequest;
import io.taffrail.protocol.wire.QueueKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The changes that a restore makes besides records. Each can be repeated. */
public final class Administration {

    /** Selects the cluster's default partition count or replication factor. */
    public static final int DEFAULT = -1;

    private static final int TIMEOUT_MS = 30_000;
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final Router router;

    /** A committed offset. */
    public record Commit(String topic, int partition, long offset, String metadata) {}

    public Administration(Router router) {
        this.router = router;
    }

    /** Succeeds if the topic exists. */
    public void createTopic(
            String name,
            int partitions,
            int replicas,
            Map<String, String> settings,
            boolean isDryRun) {
        router.retry(
                "create topic " + name,
                () -> {
                    var request =
                            new CreateTopicsRequestData()
                                    .setTimeoutMs(TIMEOUT_MS)
                                    .setValidateOnly(isDryRun);
                    request.topics()
                            .add(
                                    creatable(
                                            new TopicChanges.NewTopic(
                                                    name, partitions, replicas, settings)));
                    var result =
                            router.send(
                                            router.anyBroker(),
                                            request,
                                            7,
                                            CreateTopicsResponseData.class)
                                    .topics()
                                    .iterator()
                                    .next();
                    if (result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code()) {
                        Router.check(result.errorCode(), result.errorMessage());
                    }
                    return result;
                });
    }

    /** Creates it with the cluster's own number of partitions and replicas, unless it exists. */
    public TopicImage createInternalTopic(String name, Map<String, String> settings) {
        TopicImage known = router.image().topic(name);
        if (known != null) {
            return known;
        }
        createTopic(name, DEFAULT, DEFAULT, settings, false);
        return Objects.requireNonNull(router.metadata().image().topic(name));
    }

    static CreatableTopic creatable(TopicChanges.NewTopic wanted) {
        var topic =
                new CreatableTopic()
                        .setName(wanted.name())
                        .setNumPartitions(wanted.partitions())
                        .setReplicationFactor((short) wanted.replicas());
        wanted.settings()
                .forEach((key, value) ->
                        topic.configs()
                                .add(new CreatableTopicConfig().setName(key).setValue(value)));
        return topic;
    }

    /** Changes the settings of a topic or of all brokers, atomically. */
    public void configure(ConfigResource resource, Map<String, String> set, Set<String> deleted) {
        router.retry(
                "change the settings of " + resource,
                () -> {
                    var request = new IncrementalAlterConfigsRequestData();
                    request.resources().add(altered(resource, set, deleted));
                    var result =
                            router.send(
                                            router.anyBroker(),
                                            request,
                                            1,
                                            IncrementalAlterConfigsResponseData.class)
                                    .responses()
                                    .getFirst();
                    Router.check(result.errorCode(), result.errorMessage());
                    return result;
                });
    }

    static AlterConfigsResource altered(
            ConfigResource resource, Map<String, String> set, Set<String> deleted) {
        var altered =
                new AlterConfigsResource()
                        .setResourceType(
                                resource.type() == ConfigResource.Type.TOPIC ? TOPIC : BROKER)
                        .setResourceName(resource.name());
        set.forEach((key, value) ->
                altered.configs()
                        .add(
                                new AlterableConfig()
                                        .setName(key)
                                        .setConfigOperation(SET)
                                        .setValue(value)));
        deleted.forEach(key ->
                altered.configs()
                        .add(
                                new AlterableConfig()
                                        .setName(key)
                                        .setConfigOperation(DELETE)
                                        .setValue(null)));
        return altered;
    }

    public void importMetadata(List<MetadataEvent> events) {
        router.retry(
                "restore users, ACLs and group settings",
                () -> {
                    importOnce(events);
                    return true;
                });
    }

    /** Without retries, which could outlast the source's next change. */
    public void importOnce(List<MetadataEvent> events) throws IOException {
        if (!events.isEmpty()) {
            var request = new ImportMetadataRequest(events);
            var result = router.send(router.anyBroker(), request, 0, ChangeApiKeyResponse.class);
            Router.check(result.errorCode(), result.errorMessage());
        }
    }

    public void commit(String group, List<Commit> commits) {
        OffsetCommitRequestData request = commitRequest(group, commits);
        router.retry(
                "restore the offsets of group " + group,
                () -> {
                    var response =
                            router.send(
                                    router.coordinatorOf(group),
                                    request,
                                    8,
                                    OffsetCommitResponseData.class);
                    for (var topic : response.topics()) {
                        for (var partition : topic.partitions()) {
                            if (partition.errorCode() == Errors.UNKNOWN_MEMBER_ID.code()) {
                                throw new CopyException(
                                        "The group has members. Stop them and run the command again, or add --without-groups.");
                            }
                            Router.check(partition.errorCode(), null);
                        }
                    }
                    return response;
                });
    }

    static OffsetCommitRequestData commitRequest(String group, List<Commit> commits) {
        Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
        for (Commit each : commits) {
            topics.computeIfAbsent(
                            each.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                    .partitions()
                    .add(
                            new OffsetCommitRequestPartition()
                                    .setPartitionIndex(each.partition())
                                    .setCommittedOffset(each.offset())
                                    .setCommittedMetadata(each.metadata()));
        }
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.copyOf(topics.values()));
    }

    /** Adds the topic to the share group, without changing its progress. */
    public void registerQueue(String group, String topic) {
        router.retry(
                "restore queue " + group,
                () -> {
                    var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
                    request.topics()
                            .add(new AlterShareGroupOffsetsRequestTopic().setTopicName(topic));
                    var response =
                            router.send(
                                    router.coordinatorOf(group),
                                    request,
                                    0,
                                    AlterShareGroupOffsetsResponseData.class);
                    Router.check(response.errorCode(), response.errorMessage());
                    return response;
                });
    }

    /** See {@link QueueStates#store}. */
    public void storeQueueState(QueueKey key, byte[] state) {
        router.retry(
                "restore queue " + key.group(),
                () -> {
                    new QueueStates(router).store(key, state);
                    return true;
                });
    }
}
