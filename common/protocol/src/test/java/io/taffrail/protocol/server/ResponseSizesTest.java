package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On this listener, responses may use 2 MB, and a request 16 MB of heap. */
class ResponseSizesTest {

    private static final int GROUP_BYTES = 30_000;

    private final NodeMemory memory = new NodeMemory(64 << 20, 8 << 20);
    private final NodeClient client = new NodeClient(ClientConfig.named("app"));
    private WireServer server;

    @BeforeEach
    void start() throws IOException {
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of())),
                        OneNode.handler(
                                ApiRange.of(ApiKeys.DESCRIBE_GROUPS, 0, 6),
                                ResponseSizesTest::describe),
                        OneNode.handler(
                                ApiRange.of(ApiKeys.CREATE_TOPICS, 2, 7),
                                _ -> new CreateTopicsResponseData())));
        var config =
                new ServerConfig(
                        "127.0.0.1", 0, 1, 4 << 20, 1 << 20, 1 << 20, 32, memory, 5, 60_000);
        server = WireServer.start(config, router, Clock.system(), RequestObserver.NONE);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        assertThat(Use.values()).allMatch(use -> memory.pool(use).takenBytes() == 0);
    }

    @Test
    void aResourceThatIsListedRepeatedlyIsDescribedOnce() {
        assertThat(groups(10_000, i -> "group-" + i % 2))
                .extracting(DescribedGroup::groupId)
                .containsExactly("group-0", "group-1");
    }

    @Test
    void aResponseThatCannotFitFailsOnlyItsRequest() {
        assertThat(groups(100, i -> "group-" + i))
                .hasSize(100)
                .allMatch(group -> group.errorCode() == Errors.POLICY_VIOLATION.code());
        assertThat(groups(60, i -> "group-" + i))
                .hasSize(60)
                .allMatch(group -> group.protocolData().length() == GROUP_BYTES);
    }

    @Test
    void moreNewTopicsThanTheHeapCanDescribeAreRejectedBeforeAnyIsCreated() {
        assertThat(create(1_000).topics()).as("the handler's response").isEmpty();
        assertThat(create(2_000).topics())
                .hasSize(2_000)
                .allMatch(topic -> topic.errorCode() == Errors.POLICY_VIOLATION.code())
                .allMatch(topic ->
                        topic.errorMessage().contains("limit is 16777216: split the request"));
    }

    private CreateTopicsResponseData create(int topics) {
        var request = new CreateTopicsRequestData();
        for (int i = 0; i < topics; i++) {
            request.topics().add(new CreatableTopic().setName("topic-" + i));
        }
        return send(request, CreateTopicsResponseData.class);
    }

    private List<DescribedGroup> groups(int count, IntFunction<String> id) {
        var request =
                new DescribeGroupsRequestData()
                        .setGroups(IntStream.range(0, count).mapToObj(id).toList());
        return send(request, DescribeGroupsResponseData.class).groups();
    }

    private <T extends ApiMessage> T send(ApiMessage request, Class<T> responseType) {
        return client.send(new NodeAddress("127.0.0.1", server.port()), request, responseType)
                .join();
    }

    private static ApiMessage describe(Exchange exchange) {
        var response = new DescribeGroupsResponseData();
        String data = "x".repeat(GROUP_BYTES);
        for (String id : exchange.request(DescribeGroupsRequestData.class).groups()) {
            response.groups().add(new DescribedGroup().setGroupId(id).setProtocolData(data));
        }
        return response;
    }
}
