package io.taffrail.gateway.rest.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.link.ProduceAcks;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.TransactionDirectory.Description;
import io.taffrail.gateway.link.TransactionalLog;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists, describes and aborts transactions, including a hanging one. */
class TransactionsTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";
    private static final String TRANSACTIONS = CLUSTER + "/transactions";

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newHttpClient();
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
    private static TopicPartition open(String id, long producer) {
        gateway.cluster().addTopic(id, 1);
        var partition = new TopicPartition(id, 0);
        write(partition, producer);
        gateway.cluster()
                .transactionDirectory()
                .add(
                        new Description(
                                id, "Ongoing", producer, 0, 60_000, 1_000, List.of(partition)));
        return partition;
    }

    private static void write(TopicPartition partition, long producer) {
        gateway.cluster()
                .produce(
                        partition,
                        TransactionalLog.batch(producer, 0, "one", "two"),
                        ProduceAcks.ALL,
                        1_000)
                .join();
    }

    @Test
    void anOpenTransactionIsDescribedWithItsBlockedRecordsAndAborted() throws Exception {
        open("shop", 11);
        assertThat((List<?>) read(TRANSACTIONS + "?state=open&id=sho.", "$.data[*].state"))
                .isEqualTo(List.of("ONGOING"));
        String path = TRANSACTIONS + "/shop";
        assertThat((String) read(path, "$.started_at")).isEqualTo("1970-01-01T00:00:01.000Z");
        assertThat((Map<?, ?>) read(path, "$.partitions[0]"))
                .isEqualTo(
                        Map.of(
                                "topic_name", "shop",
                                "partition_id", 0,
                                "start_offset", 0,
                                "records_held_back", 2));

        assertThat(ask("DELETE", path).statusCode()).isEqualTo(204);
        assertThat((String) read(path, "$.state")).isEqualTo("COMPLETE_ABORT");
        assertThat((List<?>) read(TRANSACTIONS + "?state=open&id=shop", "$.data")).isEmpty();
        var again = ask("DELETE", path);
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(again.body()).contains("no open transaction", "COMPLETE_ABORT");
    }

    @Test
    void aHangingTransactionIsAbortedInItsPartition() throws Exception {
        TopicPartition partition = open("known", 21);
        write(partition, 22);
        String path = CLUSTER + "/topics/known/partitions/0/transactions";
        assertThat((List<?>) read(path, "$.data[*].is_hanging")).isEqualTo(List.of(false, true));
        assertThat((String) read(path, "$.data[0].transactional_id")).isEqualTo("known");
        assertThat((List<?>) read(CLUSTER + "/topics/known/partitions/-/transactions", "$.data"))
                .hasSize(2);

        var rejected = ask("DELETE", path + "/21");
        assertThat(rejected.statusCode()).isEqualTo(409);
        assertThat(rejected.body()).contains("its coordinator tracks it as known");
        assertThat(ask("DELETE", path + "/22").statusCode()).isEqualTo(204);
        assertThat((List<?>) read(path, "$.data[*].producer_id")).isEqualTo(List.of(21));
        assertThat(ask("DELETE", path + "/22").statusCode()).isEqualTo(404);
    }

    @Test
    void theDashboardListsOpenAndHangingTransactionsOldestFirst() throws Exception {
        TopicPartition partition = open("shown", 31);
        write(partition, 32);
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
        gateway.cluster().addTopic("__transaction_state", 1);
        TopicPartition partition = open("ledger", 41);
        write(partition, 42);
        gateway.groups().commit("auditors", "", -1, Map.of(partition, 0L));

        // Another test may have left one, and only the oldest is named.
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() ->
                        assertThat(health())
                                .contains(
                                        "hanging transaction of",
                                        "taffrail transaction list --topic")
                                .doesNotContain("producer 41"));
        assertThat((String) read("/ui/v1/overview", "$.health.level")).isNotEqualTo("ok");

        ask("DELETE", CLUSTER + "/topics/ledger/partitions/0/transactions/42");
        ask("DELETE", CLUSTER + "/topics/shown/partitions/0/transactions/32");
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(health()).doesNotContain("hanging"));
    }

    @Test
    void theHealthReportNamesATransactionThatCannotEnd() throws Exception {
        gateway.cluster().addTopic("stopped", 1);
        TopicImage topic = gateway.cluster().image().topic("stopped");
        gateway.cluster()
                .apply(
                        new PartitionChanged(
                                topic.id(),
                                topic.partition(0)
                                        .withLeader(PartitionImage.NO_LEADER, List.of(), List.of()),
                                ChangeReason.COORDINATOR_CHANGED));
        List<TopicPartition> missing = List.of(new TopicPartition("stopped", 0));
        var directory = gateway.cluster().transactionDirectory();
        directory.add(new Description("late", "PrepareAbort", 51, 0, 60_000, 1_000, missing));
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(health())
                                    .contains("transaction of late cannot end while stopped-0"));
        } finally {
            gateway.cluster().deleteTopic("stopped").join();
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
