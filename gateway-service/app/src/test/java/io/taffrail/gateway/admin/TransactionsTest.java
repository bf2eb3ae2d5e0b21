package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.ReportReplicasRequest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists, describes and aborts transactions, including a hanging one. */
@Tag("slow")
class TransactionsTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";
    private static final String TRANSACTIONS = CLUSTER + "/transactions";

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newHttpClient();
        backdateTransactions();
        // A replica's report would make it the leader of a partition that a test has taken offline.
        gateway.cluster()
                .intercept(ReportReplicasRequest.class, (_, _) -> new CompletableFuture<>());
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    private static HttpResponse<String> ask(String method, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .method(method, BodyPublishers.noBody())
                        .build();
        return client.send(request, BodyHandlers.ofString());
    }

    private static <T> T read(String path, String member) throws Exception {
        var response = ask("GET", path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonPath.read(response.body(), member);
    }

    /** Opens a transaction that its coordinator tracks, with two records. */
    private static ProducerIdentity open(String id) {
        MemoryCluster cluster = gateway.cluster();
        cluster.addTopic(id, 1);
        Transactions transactions = cluster.linked().transactions();
        ProducerIdentity producer = cluster.result(() -> transactions.begin(id, 900_000));
        var writer = new BatchWriter(Compression.NONE, 1_000);
        writer.producer(producer.id(), producer.epoch(), 0).transactional();
        writer.append(1_000, null, new byte[1], List.of());
        writer.append(1_000, null, new byte[1], List.of());
        cluster.result(
                () -> transactions.produce(id, new TopicPartition(id, 0), writer.build(), 60_000));
        return producer;
    }

    private static void hang(String topic, long producer) {
        gateway.cluster().appendInTransaction(new TopicPartition(topic, 0), producer, "one", "two");
    }

    /**
     * Open transactions date from one second into 1970, except that of shop, whose abort names its
     * start.
     */
    private static void backdateTransactions() {
        gateway.cluster()
                .intercept(
                        ListTransactionsRequestData.class,
                        (request, onward) -> {
                            request.setDurationFilter(-1);
                            return onward.get();
                        });
        gateway.cluster()
                .amend(
                        DescribeProducersResponseData.class,
                        response -> {
                            response.topics().stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .flatMap(partition -> partition.activeProducers().stream())
                                    .forEach(producer -> producer.setLastTimestamp(1_000));
                            return response;
                        });
        gateway.cluster()
                .amend(
                        DescribeTransactionsResponseData.class,
                        response -> {
                            response.transactionStates().stream()
                                    .filter(each -> !each.transactionalId().equals("shop"))
                                    .forEach(each ->
                                            each.setTransactionStartTimeMs(
                                                    Math.min(
                                                            1_000, each.transactionStartTimeMs())));
                            return response;
                        });
    }

    @Test
    void anOpenTransactionIsDescribedWithItsBlockedRecordsAndAborted() throws Exception {
        open("shop");
        assertThat((List<?>) read(TRANSACTIONS + "?state=open&id=sho.", "$.data[*].state"))
                .isEqualTo(List.of("ONGOING"));
        String path = TRANSACTIONS + "/shop";
        long startMs =
                gateway.cluster()
                        .result(() ->
                                gateway.cluster()
                                        .linked()
                                        .transactionDirectory()
                                        .describe(List.of("shop"))
                                        .thenApply(all -> all.get("shop")))
                        .startMs();
        assertThat((String) read(path, "$.started_at"))
                .isEqualTo(
                        "%1$tFT%1$tT.%1$tLZ"
                                .formatted(Instant.ofEpochMilli(startMs).atOffset(ZoneOffset.UTC)));
        assertThat((Map<?, ?>) read(path, "$.partitions[0]"))
                .isEqualTo(
                        Map.of(
                                "topic_name", "shop",
                                "partition_id", 0,
                                "start_offset", 0,
                                "records_held_back", 2));

        assertThat(ask("DELETE", path).statusCode()).isEqualTo(204);
        assertThat((String) read(path, "$.state")).isEqualTo("EMPTY");
        assertThat((List<?>) read(TRANSACTIONS + "?state=open&id=shop", "$.data")).isEmpty();
        var again = ask("DELETE", path);
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(again.body()).contains("no open transaction", "EMPTY");
    }

    @Test
    void aHangingTransactionIsAbortedInItsPartition() throws Exception {
        long known = open("known").id();
        hang("known", 9022);
        String path = CLUSTER + "/topics/known/partitions/0/transactions";
        assertThat((List<?>) read(path, "$.data[*].is_hanging")).isEqualTo(List.of(false, true));
        assertThat((String) read(path, "$.data[0].transactional_id")).isEqualTo("known");
        assertThat((List<?>) read(CLUSTER + "/topics/known/partitions/-/transactions", "$.data"))
                .hasSize(2);

        var rejected = ask("DELETE", path + "/" + known);
        assertThat(rejected.statusCode()).isEqualTo(409);
        assertThat(rejected.body()).contains("its coordinator tracks it as known");
        assertThat(ask("DELETE", path + "/9022").statusCode()).isEqualTo(204);
        assertThat((List<?>) read(path, "$.data[*].producer_id")).isEqualTo(List.of(known));
        assertThat(ask("DELETE", path + "/9022").statusCode()).isEqualTo(404);
    }

    @Test
    void theDashboardListsOpenAndHangingTransactionsOldestFirst() throws Exception {
        open("shown");
        hang("shown", 9032);
        var partition = new TopicPartition("shown", 0);
        gateway.groups().commit("readers", "", -1, Map.of(partition, 0L));
        String ofTopic = "$.items[?(@.partitions[0].topic == 'shown')]";
        assertThat((List<?>) read("/ui/v1/transactions", ofTopic + ".state"))
                .isEqualTo(List.of("Ongoing", "Hanging"));
        assertThat((List<?>) read("/ui/v1/transactions", ofTopic + ".partitions[0].startOffset"))
                .isEqualTo(List.of("0", "2"));
        assertThat((List<?>) read("/ui/v1/transactions", ofTopic + ".partitions[0].records"))
                .isEqualTo(List.of("4", "4"));
    }

    @Test
    void theHealthReportNamesAHangingTransactionUntilItIsAborted() throws Exception {
        long known = open("ledger").id();
        hang("ledger", 9042);
        var partition = new TopicPartition("ledger", 0);
        gateway.groups().commit("auditors", "", -1, Map.of(partition, 0L));

        // Another test may have left one, and only the oldest is named.
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() ->
                        assertThat(health())
                                .contains(
                                        "hanging transaction of",
                                        "taffrail transaction list --topic")
                                .doesNotContainPattern("producer " + known + "\\b"));
        assertThat((String) read("/ui/v1/overview", "$.health.level")).isNotEqualTo("ok");

        ask("DELETE", CLUSTER + "/topics/ledger/partitions/0/transactions/9042");
        ask("DELETE", CLUSTER + "/topics/shown/partitions/0/transactions/9032");
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(health()).doesNotContain("hanging"));
    }

    @Test
    void theHealthReportNamesATransactionThatCannotEnd() throws Exception {
        ProducerIdentity producer = open("late");
        TopicImage topic = gateway.cluster().image().topic("late");
        gateway.cluster()
                .apply(
                        new PartitionChanged(
                                topic.id(),
                                topic.partition(0)
                                        .withLeader(PartitionImage.NO_LEADER, List.of(), List.of()),
                                ChangeReason.COORDINATOR_CHANGED));
        var _ = gateway.cluster().linked().transactions().end("late", producer, false);
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(health())
                                    .contains("transaction of late cannot end while late-0"));
        } finally {
            gateway.cluster().deleteTopic("late").join();
        }
    }

    private static String health() throws Exception {
        List<String> sentences = read("/ui/v1/overview", "$.health.sentences");
        return String.join("; ", sentences);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "?state=some | 400 | complete_commit",
                "?older_than=soon | 400 | 10m",
                "/nobody | 404 | Transactional id nobody does not exist"
            })
    void invalidInputIsRejectedWithTheRemedy(String rest, int status, String remedy)
            throws Exception {
        var response = ask("GET", TRANSACTIONS + rest);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains(remedy);
    }
}
