package io.taffrail.systemtest.traffic;

import static io.taffrail.systemtest.traffic.LargestInputs.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.systemtest.NodeProcess;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the request with the largest response of each Kafka API, several at once, to a node with
 * the default heap. Each must get a response, which may be an error. Requests with thousands of
 * equal keys may be rejected instead.
 */
@Tag("system")
@Tag("swarm")
@Tag("load")
class LargestResponsesTest {

    private static final int AT_ONCE = 3;

    /** Together they fill the pool for decoded requests. Larger ones would run one at a time. */
    private static final int ELEMENTS = Integer.getInteger("elements", 15_000);

    private static final int RESPONSE_MS_MAX = 120_000;

    @TempDir Path directory;

    @Test
    void everyApiRespondsToSeveralLargeRequestsAtOnce() throws Exception {
        try (var node = new NodeProcess(directory)) {
            node.start(
                    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users=User:ANONYMOUS",
                    "group.initial.rebalance.delay.ms=0");
            Map<ApiKeys, Short> versions = highestVersions(node);
            List<GeneratedRequest> inputs = LargestInputs.all();
            assertThat(inputs.stream().map(GeneratedRequest::api))
                    .as("the APIs that have an input in LargestInputs")
                    .containsAll(versions.keySet());
            Map<String, Object> defaults = LargestInputs.defaults(createState(node));

            for (GeneratedRequest input : inputs) {
                long startNs = System.nanoTime();
                byte[] frame = input.frame(versions.get(input.api()), defaults, ELEMENTS);
                if (input.isRejected()) {
                    assertThatThrownBy(() -> send(node, frame, RESPONSE_MS_MAX))
                            .isInstanceOf(EOFException.class);
                    assertThat(node.output()).containsPattern(input.api().name + ".*equal keys");
                    continue;
                }
                List<Integer> sizes = sendAtOnce(node, input, frame);
                System.out.printf(
                        "%s: %d bytes return %s in %d ms%n",
                        input, frame.length, sizes, (System.nanoTime() - startNs) / 1_000_000);
                assertThat(Collections.max(sizes))
                        .as("the response to %s", input)
                        .isGreaterThanOrEqualTo(input.responseBytesMin());
            }
            sendEqualKeys(node, versions, defaults);

            assertThat(highestVersions(node)).isEqualTo(versions);
            assertThat(node.output()).doesNotContain("OutOfMemoryError");
        }
    }

    /** A table of Kafka's would take many minutes for any of these requests. */
    private static void sendEqualKeys(
            NodeProcess node, Map<ApiKeys, Short> versions, Map<String, Object> defaults)
            throws IOException {
        Map<String, Object> values = new HashMap<>(defaults);
        values.putAll(Map.of("acks", 1, "timeout_ms", 1_000));
        for (ApiKeys api : new TreeSet<>(versions.keySet())) {
            for (GeneratedRequest input :
                    LargestInputs.withEqualKeys(api, versions.get(api)).toList()) {
                long startNs = System.nanoTime();
                int size = 0;
                try {
                    size =
                            send(
                                    node,
                                    input.frame(versions.get(api), values, ELEMENTS),
                                    RESPONSE_MS_MAX / 2);
                } catch (EOFException rejected) {
                    // A rejection is as good as a response.
                } catch (SocketTimeoutException e) {
                    throw new AssertionError(input + " with equal keys got no response", e);
                }
                System.out.printf(
                        "%s with equal keys: %d bytes in %d ms%n",
                        input, size, (System.nanoTime() - startNs) / 1_000_000);
                assertThat(size)
                        .as("the response to %s", input)
                        .isGreaterThanOrEqualTo(input.responseBytesMin());
            }
        }
    }

    /** Returns the size of the response. */
    private static int send(NodeProcess node, byte[] frame, int timeoutMs) throws IOException {
        try (var socket = new Socket("127.0.0.1", node.kafkaPort())) {
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(frame);
            var in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            in.skipNBytes(size);
            return size;
        }
    }

    /** Returns the sizes of the responses. */
    private static List<Integer> sendAtOnce(NodeProcess node, GeneratedRequest input, byte[] frame)
            throws IOException, InterruptedException {
        Callable<Integer> client = () -> send(node, frame, RESPONSE_MS_MAX);
        List<Integer> sizes = new ArrayList<>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> each : clients.invokeAll(Collections.nCopies(AT_ONCE, client))) {
                sizes.add(each.get());
            }
        } catch (ExecutionException e) {
            throw new AssertionError(input + " got no response:\n" + node.output(), e);
        }
        return sizes;
    }

    private static Map<ApiKeys, Short> highestVersions(NodeProcess node) {
        var request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName("test")
                        .setClientSoftwareVersion("1");
        try (var client = new NodeClient(ClientConfig.named("test"))) {
            return client
                    .send(address(node), request, ApiVersionsResponseData.class)
                    .join()
                    .apiKeys()
                    .stream()
                    .filter(api -> ApiKeys.hasId(api.apiKey()))
                    .collect(
                            Collectors.toMap(
                                    api -> ApiKeys.forId(api.apiKey()), api -> api.maxVersion()));
        }
    }

    private static NodeAddress address(NodeProcess node) {
        return new NodeAddress("127.0.0.1", node.kafkaPort());
    }

    /** Returns the id of the topic. */
    private static Uuid createState(NodeProcess node) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrapServers());
        try (Admin admin = Admin.create(settings)) {
            Uuid topicId =
                    admin.createTopics(
                                    List.of(
                                            new NewTopic(
                                                    TOPIC, LargestInputs.PARTITIONS, (short) 1)))
                            .topicId(TOPIC)
                            .get();
            admin.createAcls(
                            IntStream.range(0, LargestInputs.ACLS)
                                    .mapToObj(LargestResponsesTest::acl)
                                    .toList())
                    .all()
                    .get();
            // These wait until the coordinators are loaded.
            admin.fenceProducers(List.of(LargestInputs.TRANSACTION)).all().get();
            admin.alterConsumerGroupOffsets(
                            "offsets",
                            Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.listGroups().all().get();
            addProducers(node, topicId);
            return topicId;
        }
    }

    private static AclBinding acl(int number) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "topic-" + number, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private static void addProducers(NodeProcess node, Uuid topicId)
            throws IOException, InterruptedException {
        IntFunction<Object> firstBatch =
                id ->
                        MemoryRecords.withIdempotentRecords(
                                Compression.NONE,
                                1_000_000 + id,
                                (short) 0,
                                0,
                                new SimpleRecord(new byte[100]));
        var produce =
                new GeneratedRequest(ApiKeys.PRODUCE)
                        .listing("partition_data")
                        .with("acks", 1)
                        .with("records", firstBatch);
        sendAtOnce(
                node,
                produce,
                produce.frame(
                        (short) 13, LargestInputs.defaults(topicId), LargestInputs.PRODUCERS));
    }
}
