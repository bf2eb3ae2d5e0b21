package io.taffrail.gateway.dashboard.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.GroupCalls.Heartbeat;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCountersRequest;
import io.taffrail.protocol.wire.BrokerCountersResponse;
import io.taffrail.protocol.wire.BrokerStatsRequest;
import io.taffrail.protocol.wire.ReportReplicasRequest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The dashboard's HTTP API, over a cluster in memory. */
class DashboardApiTest {

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newHttpClient();
        gateway.cluster().addBroker(2);
        gateway.cluster().holdReplication();
        // A replica's report would make it the leader of a partition that a test has taken offline.
        gateway.cluster()
                .intercept(ReportReplicasRequest.class, (_, _) -> new CompletableFuture<>());
        gateway.cluster()
                .intercept(
                        BrokerStatsRequest.class,
                        (_, _) ->
                                CompletableFuture.failedFuture(
                                        new NodeUnavailable("lost by the test", null)));
        gateway.cluster()
                .amend(BrokerCountersResponse.class, DashboardApiTest::withDoubledBytesOut);
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void theOverviewHasHealthRatesAndTheHighestLags() throws Exception {
        gateway.cluster().addTopic("bills", 1);
        gateway.cluster().addTopic("traffic", 1);
        gateway.groups().commit("billing", "", -1, Map.of(new TopicPartition("bills", 0), 0L));
        for (int record = 0; record < 5; record++) {
            post("bills");
        }
        gateway.history().add("NODE_FENCED", "NODE", "2", null, null, null);

        await().untilAsserted(() -> {
            post("traffic");
            JsonNode overview = get("/ui/v1/overview");
            assertThat(overview.at("/clusterId").asString()).isEqualTo("memory-cluster-id");
            assertThat(overview.at("/counts/brokersUp").asInt()).isEqualTo(2);
            assertThat(overview.at("/counts/controllers").asInt()).isEqualTo(3);
            assertThat(overview.at("/rates/recordsInPerS").asDouble()).isPositive();
            assertThat(overview.at("/rates/bytesOutPerS").asDouble())
                    .isEqualTo(2 * overview.at("/rates/bytesInPerS").asDouble());
            assertThat(overview.at("/worstLags"))
                    .anySatisfy(lag -> {
                        assertThat(lag.at("/group").asString()).isEqualTo("billing");
                        assertThat(lag.at("/records").asString()).isEqualTo("5");
                    });
            assertThat(overview.at("/disks/1/~1logs/usableBytes").asLong()).isEqualTo(500L << 20);
            assertThat(overview.at("/quorum/leader").asInt()).isEqualTo(3);
            assertThat(overview.at("/quorum/voters/2/lagRecords").asLong()).isEqualTo(10);
            assertThat(overview.at("/events/0/text").asString()).isEqualTo("Broker 2 went down");
            assertThat(overview.at("/health/sentences").toString()).contains("2 brokers up");
        });
    }

    @Test
    void nodesHaveTheirStateAndTheirReplicas() throws Exception {
        gateway.cluster().addTopic("held", 3);
        gateway.cluster().addBroker(3);
        gateway.cluster().killBroker(3);
        await().untilAsserted(() -> {
            JsonNode nodes = get("/ui/v1/nodes");
            assertThat(nodes.at("/brokers/1/state").asString()).isEqualTo("up");
            assertThat(nodes.at("/brokers/1/leaders").asInt()).isGreaterThanOrEqualTo(3);
            assertThat(nodes.at("/brokers/1/disks/~1logs/totalBytes").asLong()).isPositive();
            assertThat(nodes.at("/brokers/3/state").asString()).isEqualTo("fenced");
            assertThat(nodes.at("/brokers/3/sinceMs").asLong()).isPositive();
            assertThat(nodes.at("/controllers/3/leader").asBoolean()).isTrue();
            assertThat(nodes.at("/controllers/2/up").asBoolean()).isTrue();
            assertThat(nodes.at("/controllers/4/up").asBoolean()).isFalse();
        });
        gateway.cluster().apply(new NodeUnregistered(3));
    }

    @Test
    void aBrokerListsItsReplicasEvenIfItReportsNoStatistics() throws Exception {
        gateway.cluster().addTopic("hosted", 12);

        JsonNode broker = get("/ui/v1/brokers/1?q=hosted&order=desc&limit=2");

        assertThat(broker.at("/total").asInt()).isEqualTo(12);
        assertThat(broker.at("/items").findValuesAsString("partition")).containsExactly("11", "10");
        assertThat(broker.at("/items/0/leader").asInt()).isEqualTo(1);
        assertThat(broker.at("/items/0/sizeBytes").isNull()).isTrue();
        assertThat(broker.at("/requests").isNull()).isTrue();
    }

    @Test
    void topicsAreFilteredSortedAndPaged() throws Exception {
        for (String name : List.of("page-a", "page-b", "page-c")) {
            gateway.cluster().addTopic(name, name.equals("page-b") ? 5 : 1);
        }
        JsonNode byPartitions =
                get("/ui/v1/topics?q=PAGE-&sort=partitions&order=desc&offset=0&limit=2");
        assertThat(byPartitions.at("/total").asInt()).isEqualTo(3);
        assertThat(byPartitions.at("/items").findValuesAsString("name"))
                .containsExactly("page-b", "page-a");
        assertThat(get("/ui/v1/topics?q=page-&offset=2&limit=2").at("/items"))
                .singleElement()
                .satisfies(topic -> {
                    assertThat(topic.at("/name").asString()).isEqualTo("page-c");
                    assertThat(topic.at("/retentionMs").asLong()).isEqualTo(604_800_000);
                    assertThat(topic.at("/cleanupPolicy").asString()).isEqualTo("delete");
                });
    }

    @Test
    void aTopicHasPartitionsWithTheLagsOfReplicasAndGroups() throws Exception {
        UUID id = UUID.randomUUID();
        var both = PartitionImage.created(0, List.of(1, 2), List.of(1, 2));
        gateway.cluster()
                .apply(
                        new TopicCreated(
                                new TopicImage(
                                        id,
                                        "copied",
                                        false,
                                        List.of(
                                                both,
                                                PartitionImage.created(
                                                        1, List.of(2), List.of())))));
        gateway.cluster()
                .apply(
                        new PartitionChanged(
                                id, both.withIsr(List.of(1), List.of(2)), ChangeReason.ISR_SHRUNK));

        for (int record = 0; record < 7; record++) {
            post("copied");
        }
        gateway.cluster()
                .intercept(
                        BrokerCountersRequest.class,
                        (request, onward) ->
                                "copied".equals(request.topic())
                                        ? onward.get()
                                                .thenApply(DashboardApiTest::withLaggingFollower)
                                        : onward.get());
        JsonNode topic = get("/ui/v1/topics/copied");

        assertThat(topic.at("/underReplicated").asInt()).isEqualTo(2);
        assertThat(topic.at("/offline").asInt()).isEqualTo(1);
        JsonNode leaderless = topic.at("/partitionsById/1");
        assertThat(leaderless.at("/leader").isNull()).isTrue();
        assertThat(leaderless.at("/endOffset").isNull()).isTrue();
        JsonNode partition = topic.at("/partitionsById/0");
        assertThat(partition.at("/leader").asInt()).isEqualTo(1);
        assertThat(partition.at("/isr").toString()).isEqualTo("[1]");
        assertThat(partition.at("/elr").toString()).isEqualTo("[2]");
        assertThat(partition.at("/replicaLag/2/records").asString()).isEqualTo("2");
        assertThat(partition.at("/replicaLag/2/seconds").asDouble()).isEqualTo(1.5);
        assertThat(partition.at("/endOffset").asString()).isEqualTo("7");

        gateway.cluster().addTopic("read", 1);
        post("read");
        gateway.groups().commit("reader", "", -1, Map.of(new TopicPartition("read", 0), 0L));
        await().untilAsserted(() -> {
            JsonNode read = get("/ui/v1/topics/read");
            assertThat(read.at("/groups/reader/lagRecords").asString()).isEqualTo("1");
            assertThat(read.at("/partitionsById/0/endOffset").asString()).isEqualTo("1");
            assertThat(read.at("/worstLag/group").asString()).isEqualTo("reader");
        });
    }

    @Test
    void groupsAreSortedByLagAndOneHasItsPartitions() throws Exception {
        gateway.cluster().addTopic("lagging", 2);
        gateway.groups().commit("lag-small", "", -1, Map.of(new TopicPartition("lagging", 0), 1L));
        gateway.groups()
                .commit(
                        "lag-large",
                        "",
                        -1,
                        Map.of(
                                new TopicPartition("lagging", 0),
                                0L,
                                new TopicPartition("lagging", 1),
                                0L));
        gateway.groups()
                .heartbeat(
                        new Heartbeat(
                                "lag-member",
                                "m1",
                                GroupCalls.JOINING,
                                1,
                                List.of("lagging"),
                                Set.of()));
        post("lagging", 0);
        post("lagging", 1);
        post("lagging", 1);
        await().untilAsserted(() -> {
            JsonNode page = get("/ui/v1/groups?q=lag-&sort=lag&order=desc");
            assertThat(page.at("/total").asInt()).isEqualTo(3);
            assertThat(page.at("/items").findValuesAsString("lagRecords"))
                    .as("lag-small has consumed partition 0, and has no commit in partition 1")
                    .containsExactly("3", "3", "2");
            assertThat(page.at("/items").findValuesAsString("group"))
                    .containsExactly("lag-large", "lag-member", "lag-small");
            assertThat(page.at("/items/0/lagSeconds").asDouble()).isNotNegative();
        });

        JsonNode group = get("/ui/v1/groups/lag-member");
        assertThat(group.at("/state").asString()).isEqualTo("Stable");
        assertThat(group.at("/epoch").asInt()).isEqualTo(2);
        assertThat(group.at("/members/m1/host").asString()).isEqualTo("/127.0.0.1");
        assertThat(group.at("/members/m1/assigned/lagging").toString()).isEqualTo("[0,1]");
        JsonNode second = group.at("/partitions/1");
        assertThat(second.at("/committed").isNull()).isTrue();
        assertThat(second.at("/end").asString()).isEqualTo("2");
        assertThat(second.at("/records").asString()).isEqualTo("2");
        assertThat(second.at("/member").asString()).isEqualTo("m1");
        assertThat(send("/ui/v1/groups/nobody").statusCode()).isEqualTo(404);
    }

    @Test
    void seriesGetAPointEachSecondAndEndAtTheSameTime() throws Exception {
        gateway.cluster().addTopic("measured", 1);
        String path = "/ui/v1/series?names=records_in,topic/measured/records_in,broker/1/bytes_in";
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> {
                    post("measured");
                    JsonNode view = get(path);
                    assertThat(view.at("/stepMs").asLong()).isEqualTo(1_000);
                    assertThat(view.at("/endMs").asLong() % 1_000).isZero();
                    JsonNode all = view.at("/series/records_in");
                    JsonNode topic = view.at("/series/topic~1measured~1records_in");
                    assertThat(all.size()).isGreaterThan(2);
                    assertThat(topic).hasSameSizeAs(all);
                    assertThat(topic.get(topic.size() - 1).asDouble()).isPositive();
                });
        assertThat(get("/ui/v1/series?range=24h").at("/series").propertyNames())
                .contains("records_in", "offline", "broker/1/bytes_out")
                .noneMatch(name -> name.startsWith("topic/"));
    }

    @Test
    void missingResourcesAndInvalidParametersAreProblems() throws Exception {
        HttpResponse<String> missing = send("/ui/v1/topics/nowhere");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.headers().firstValue("Content-Type"))
                .contains("application/problem+json");
        assertThat(missing.body()).contains("topic nowhere does not exist");
        for (var wrong :
                Map.of(
                                "topics?sort=color",
                                "unknown sort color: use name, partitions",
                                "topics?limit=0",
                                "limit 0 is not between 1 and 1000",
                                "topics?offset=-1",
                                "offset -1 is negative",
                                "topics?order=up",
                                "invalid order up: use asc or desc",
                                "series?range=1y",
                                "unknown range 1y: use 15m, 24h or 30d")
                        .entrySet()) {
            HttpResponse<String> rejected = send("/ui/v1/" + wrong.getKey());
            assertThat(rejected.statusCode()).as(wrong.getKey()).isEqualTo(400);
            assertThat(rejected.body()).contains(wrong.getValue());
        }
    }

    @Test
    void eventsArePagedNewestFirst() throws Exception {
        for (String topic : List.of("first", "second", "third")) {
            gateway.history()
                    .add(
                            "TOPIC_CREATED",
                            "TOPIC",
                            "told-" + topic,
                            null,
                            null,
                            "{\"partitions\":3,\"replicationFactor\":2}");
        }
        JsonNode page = get("/ui/v1/events?q=told-&type=topic&limit=2");
        assertThat(page.at("/items").findValuesAsString("subject"))
                .containsExactly("told-third", "told-second");
        assertThat(page.at("/more").asBoolean()).isTrue();
        assertThat(page.at("/items/0/text").asString())
                .isEqualTo("Topic told-third created (3 partitions, replication factor 2)");
        assertThat(page.at("/items/0/after/partitions").asInt()).isEqualTo(3);
        String oldest = page.at("/items/1/index").asString();
        JsonNode next = get("/ui/v1/events?q=told-&limit=2&before=" + oldest);
        assertThat(next.at("/items").findValuesAsString("subject")).containsExactly("told-first");
        assertThat(next.at("/more").asBoolean()).isFalse();
    }

    @Test
    void aSearchOfEventsFindsTheirTextAndLaterOnes() throws Exception {
        String query = "/ui/v1/events?q=Broker%2077%20went";
        gateway.history().add("NODE_FENCED", "NODE", "77", null, null, null);
        for (int i = 0; i < 2_500; i++) {
            gateway.history().add("NODE_UNFENCED", "NODE", "77", null, null, null);
        }
        assertThat(get(query).at("/items")).hasSize(1);

        gateway.history().add("NODE_FENCED", "NODE", "77", null, null, null);

        assertThat(get(query).at("/items").findValuesAsString("text"))
                .containsExactly("Broker 77 went down", "Broker 77 went down");
    }

    /**
     * Reports twice as many bytes out as in, so that the two rates are distinguishable and exact.
     */
    private static BrokerCountersResponse withDoubledBytesOut(BrokerCountersResponse response) {
        BrokerCounters real = response.counters();
        return new BrokerCountersResponse(
                new BrokerCounters(
                        real.stopwatchMs(),
                        real.stamp(),
                        real.recordsIn(),
                        real.bytesIn(),
                        2 * real.bytesIn(),
                        real.directories(),
                        real.topics(),
                        real.partitions()));
    }

    /** Reports partition 0 with 7 records, of which broker 2 has lacked 2 for 1.5 s. */
    private static BrokerCountersResponse withLaggingFollower(ApiMessage response) {
        BrokerCounters real = ((BrokerCountersResponse) response).counters();
        var leader =
                new BrokerCounters.Replica(
                        0, true, 0, 7, 700, List.of(new BrokerCounters.Follower(2, 2, 1_500)));
        return new BrokerCountersResponse(
                new BrokerCounters(
                        real.stopwatchMs(),
                        real.stamp(),
                        real.recordsIn(),
                        real.bytesIn(),
                        real.bytesOut(),
                        real.directories(),
                        real.topics(),
                        List.of(leader)));
    }

    private static void post(String topic) throws Exception {
        post(topic, 0);
    }

    private static void post(String topic, int partition) throws Exception {
        String path = "/topics/" + topic + "/records?partition=" + partition;
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .POST(HttpRequest.BodyPublishers.ofString("x"))
                        .build();
        client.send(request, BodyHandlers.discarding());
    }

    private static JsonNode get(String path) throws Exception {
        HttpResponse<String> response = send(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> send(String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(path)).build(), BodyHandlers.ofString());
    }
}
