package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.CREATE;
import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;

import io.taffrail.kernel.access.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Authorizes CreateTopics, CreatePartitions and DeleteTopics. */
final class TopicRules {

    private static final short DENIED = Errors.TOPIC_AUTHORIZATION_FAILED.code();
    private static final int STATES_FROM = 6;

    private TopicRules() {}

    static Ruling create(Asked asked) {
        var request = asked.request(CreateTopicsRequestData.class);
        boolean isOfCluster = asked.access().allowsOnCluster(CREATE);
        Split<CreatableTopic> topics =
                Split.of(
                        request.topics(),
                        topic -> isOfCluster || asked.allowsTopic(CREATE, topic.name()));
        if (topics != null) {
            topics.takeOutOf(request.topics());
        }
        UnaryOperator<CreateTopicsResponseData> completed =
                response -> {
                    response.topics().forEach(topic -> hideSettings(asked, topic));
                    if (topics != null) {
                        topics.refused()
                                .forEach(topic -> response.topics().add(denied(asked, topic)));
                    }
                    return response;
                };
        return topics == null
                ? Ruling.filtered(CreateTopicsResponseData.class, completed)
                : Ruling.amended(
                        topics.isAnythingLeft(),
                        CreateTopicsResponseData.class,
                        new CreateTopicsResponseData(),
                        completed);
    }

    /** Permission to create a topic does not imply permission to read its configuration. */
    private static void hideSettings(Asked asked, CreatableTopicResult topic) {
        boolean isVisible = asked.allowsTopic(DESCRIBE_CONFIGS, topic.name());
        if (topic.errorCode() == Errors.NONE.code() && !isVisible) {
            topic.setTopicConfigErrorCode(DENIED)
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1)
                    .setConfigs(List.of());
        }
    }

    private static CreatableTopicResult denied(Asked asked, CreatableTopic topic) {
        return new CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(DENIED)
                .setErrorMessage(asked.lack(CREATE, ResourceKind.TOPIC, topic.name()));
    }

    static Ruling delete(Asked asked) {
        if (asked.access().allowsOnCluster(DELETE)) {
            return Ruling.PASSED;
        }
        var request = asked.request(DeleteTopicsRequestData.class);
        return asked.version() >= STATES_FROM
                ? deleteStates(asked, request)
                : deleteNames(asked, request);
    }

    private static Ruling deleteNames(Asked asked, DeleteTopicsRequestData request) {
        Split<String> names = Split.of(request.topicNames(), name -> mayAskToDelete(asked, name));
        if (names == null) {
            return Ruling.PASSED;
        }
        request.setTopicNames(names.allowed());
        List<DeletableTopicResult> denied =
                names.refused().stream().map(name -> denied(name, Uuid.ZERO_UUID)).toList();
        return amended(names.isAnythingLeft(), denied);
    }

    private static Ruling deleteStates(Asked asked, DeleteTopicsRequestData request) {
        Split<DeleteTopicState> topics =
                Split.of(
                        request.topics(),
                        topic -> {
                            String name = asked.nameOf(topic.name(), topic.topicId());
                            return name == null || mayAskToDelete(asked, name);
                        });
        if (topics == null) {
            return Ruling.PASSED;
        }
        request.setTopics(topics.allowed());
        List<DeletableTopicResult> denied =
                topics.refused().stream().map(topic -> denied(asked, topic)).toList();
        return amended(topics.isAnythingLeft(), denied);
    }

    private static Ruling amended(boolean isAnythingLeft, List<DeletableTopicResult> denied) {
        return Ruling.amended(
                isAnythingLeft,
                DeleteTopicsResponseData.class,
                new DeleteTopicsResponseData(),
                response -> {
                    response.responses().addAll(denied);
                    return response;
                });
    }

    /** As in Kafka, a caller who may describe a topic learns that it does not exist. */
    private static boolean mayAskToDelete(Asked asked, String name) {
        return asked.allowsTopic(DELETE, name)
                || asked.image().topic(name) == null && asked.allowsTopic(DESCRIBE, name);
    }

    /**
     * The name of a topic that was requested by id is returned only to callers who may describe it.
     */
    private static DeletableTopicResult denied(Asked asked, DeleteTopicState topic) {
        String name = asked.nameOf(topic.name(), topic.topicId());
        boolean isKnown = topic.name() != null || name != null && asked.allowsTopic(DESCRIBE, name);
        return denied(isKnown ? name : null, topic.topicId());
    }

    private static DeletableTopicResult denied(@Nullable String name, Uuid id) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(DENIED)
                .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message());
    }

    static Ruling createPartitions(Asked asked) {
        var request = asked.request(CreatePartitionsRequestData.class);
        Split<CreatePartitionsTopic> topics =
                Split.of(request.topics(), topic -> asked.allowsTopic(ALTER, topic.name()));
        if (topics == null) {
            return Ruling.PASSED;
        }
        topics.takeOutOf(request.topics());
        return Ruling.amended(
                topics.isAnythingLeft(),
                CreatePartitionsResponseData.class,
                new CreatePartitionsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.results());
                    topics.refused()
                            .forEach(topic ->
                                    all.add(
                                            new CreatePartitionsTopicResult()
                                                    .setName(topic.name())
                                                    .setErrorCode(DENIED)
                                                    .setErrorMessage(
                                                            asked.lack(
                                                                    ALTER,
                                                                    ResourceKind.TOPIC,
                                                                    topic.name()))));
                    return response.setResults(all);
                });
    }
}
