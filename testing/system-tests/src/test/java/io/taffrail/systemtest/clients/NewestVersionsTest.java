package io.taffrail.systemtest.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Node;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The API versions and settings that Kafka 4.4 added. With {@code -Dkafka=HOST:PORT}, the tests run
 * against a new single Kafka node instead.
 */
@Tag("system")
class NewestVersionsTest {
    private static final String TOPIC = "newest-versions";
    private static final Duration WAIT = Duration.ofSeconds(60);

    private static String broker;
    private static Admin admin;
    private static Uuid topicId;

    @BeforeAll
    static void start() throws Exception {
        String kafka = System.getProperty("kafka");
        broker = kafka == null ? Node.shared().bootstrapServers() : kafka;
        admin = Admin.create(Map.of("bootstrap.servers", broker));
        var topic =
                new NewTopic(TOPIC, 1, (short) 1)
                        .configs(
                                Map.of(
                                        "max.decompressed.message.bytes", "1008",
                                        "remote.copy.lag.ms", "0",
                                        "remote.copy.lag.bytes", "-1"));
        topicId = admin.createTopics(List.of(topic)).topicId(TOPIC).get();
        await().atMost(WAIT).until(() -> describeFrom(0).errorCode() == 0);
    }

    @AfterAll
    static void stop() throws Exception {
        admin.deleteTopics(List.of(TOPIC)).all().get();
        admin.close();
    }

    @Test
    void aClientThatExpectsAnotherClusterOrNodeMustBootstrapAgain() throws Exception {
        String cluster = admin.describeCluster().clusterId().get();
        int node = admin.describeCluster().nodes().get().iterator().next().id();

        assertThat(hello(null, -1)).isEqualTo(Errors.NONE);
        assertThat(hello(cluster, node)).isEqualTo(Errors.NONE);
        assertThat(hello(cluster, node + 1)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(hello("another", node)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(hello(cluster, -1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(hello(null, node)).isEqualTo(Errors.INVALID_REQUEST);
    }

    private static Errors hello(String cluster, int node) throws IOException {
        var request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName("test")
                        .setClientSoftwareVersion("1")
                        .setClusterId(cluster)
                        .setNodeId(node);
        return Errors.forCode(send(request, 5, ApiVersionsResponseData.class).errorCode());
    }

    @Test
    void aCompressedRecordAboveTheTopicsLimitIsRejected() throws Exception {
        try (var producer = producer(Map.of("compression.type", "zstd"))) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[1], new byte[1000]))
                    .get(60, SECONDS);

            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(TOPIC, new byte[1], new byte[1001]))
                                    .get(60, SECONDS))
                    .hasCauseInstanceOf(InvalidRecordException.class);
        }
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[2000])).get(60, SECONDS);
        }
    }

    @Test
    void aTransactionalCommitHasTopicIdsAndMemberErrorsFromVersion6() throws Exception {
        try (var producer = producer(Map.of("transactional.id", TOPIC));
                var consumer =
                        new KafkaConsumer<>(
                                Map.<String, Object>of(
                                        "bootstrap.servers",
                                        broker,
                                        "group.id",
                                        TOPIC,
                                        "enable.auto.commit",
                                        false,
                                        "group.protocol",
                                        "consumer"),
                                new ByteArrayDeserializer(),
                                new ByteArrayDeserializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of(TOPIC));
            await().atMost(WAIT)
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100));
                        return consumer.assignment().contains(new TopicPartition(TOPIC, 0));
                    });
            var init =
                    new InitProducerIdRequestData()
                            .setTransactionalId(TOPIC)
                            .setTransactionTimeoutMs(10_000);
            var identity = send(init, 5, InitProducerIdResponseData.class);
            var topic =
                    new TxnOffsetCommitRequestTopic()
                            .setName(TOPIC)
                            .setTopicId(topicId)
                            .setPartitions(List.of(new TxnOffsetCommitRequestPartition()));
            int epoch = consumer.groupMetadata().generationId();
            var commit =
                    new TxnOffsetCommitRequestData()
                            .setTransactionalId(TOPIC)
                            .setProducerId(identity.producerId())
                            .setProducerEpoch(identity.producerEpoch())
                            .setGroupId(TOPIC)
                            .setMemberId(consumer.groupMetadata().memberId())
                            .setGenerationIdOrMemberEpoch(epoch)
                            .setTopics(List.of(topic));
            assertThat(commit(commit, 6)).isEqualTo(Errors.NONE);

            commit.setGenerationIdOrMemberEpoch(epoch + 100);
            assertThat(commit(commit, 6)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
            assertThat(commit(commit, 5)).isEqualTo(Errors.ILLEGAL_GENERATION);

            commit.setGroupId(TOPIC + "-absent");
            assertThat(commit(commit, 6)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(commit(commit, 5)).isEqualTo(Errors.ILLEGAL_GENERATION);

            topic.setTopicId(Uuid.randomUuid());
            assertThat(commit(commit, 6)).isEqualTo(Errors.UNKNOWN_TOPIC_ID);

            for (int version : List.of(2, 3)) {
                var deletion = new DeleteGroupsRequestData().setGroupsNames(List.of(TOPIC));
                assertThat(
                                send(deletion, version, DeleteGroupsResponseData.class)
                                        .results()
                                        .find(TOPIC)
                                        .errorCode())
                        .isEqualTo(Errors.NON_EMPTY_GROUP.code());
            }
            // Aborts the open transaction, which would hold up other tests of this node.
            admin.fenceProducers(List.of(TOPIC)).all().get();
        }
    }

    private static Errors commit(TxnOffsetCommitRequestData request, int version) {
        return await().atMost(WAIT)
                .until(
                        () -> {
                            var topic =
                                    send(request, version, TxnOffsetCommitResponseData.class)
                                            .topics()
                                            .getFirst();
                            assertThat(topic.topicId())
                                    .isEqualTo(
                                            version < 6
                                                    ? Uuid.ZERO_UUID
                                                    : request.topics().getFirst().topicId());
                            return Errors.forCode(topic.partitions().getFirst().errorCode());
                        },
                        error ->
                                error != Errors.COORDINATOR_LOAD_IN_PROGRESS
                                        && error != Errors.CONCURRENT_TRANSACTIONS);
    }

    @Test
    void aCursorMustNotBeNegativeButMayBeBeyondTheLastPartition() throws Exception {
        assertThat(describeFrom(-1).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(describeFrom(0).partitions()).hasSize(1);
        assertThat(describeFrom(Integer.MAX_VALUE).partitions()).isEmpty();
    }

    private static DescribeTopicPartitionsResponseTopic describeFrom(int partition)
            throws IOException {
        var request =
                new DescribeTopicPartitionsRequestData()
                        .setTopics(
                                List.of(
                                        new DescribeTopicPartitionsRequestData.TopicRequest()
                                                .setName(TOPIC)))
                        .setCursor(
                                new DescribeTopicPartitionsRequestData.Cursor()
                                        .setTopicName(TOPIC)
                                        .setPartitionIndex(partition));
        return send(request, 0, DescribeTopicPartitionsResponseData.class).topics().find(TOPIC);
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", broker);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static <T> T send(ApiMessage request, int version, Class<T> type) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "test", 1);
        ByteBuffer frame =
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), request, (short) version);
        String[] address = broker.split(":", -1);
        try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout((int) WAIT.toMillis());
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(frame.remaining());
            out.write(frame.array(), 0, frame.remaining());
            var in = new DataInputStream(socket.getInputStream());
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            return type.cast(AbstractResponse.parseResponse(response, header).data());
        }
    }
}
