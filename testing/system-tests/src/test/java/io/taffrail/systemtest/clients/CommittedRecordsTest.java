package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.Taffrail;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kafka's producer commits one transaction, aborts one and leaves one open. Every API of a node
 * returns only the first, and the commands show the open one and end it.
 */
@Tag("system")
class CommittedRecordsTest {

    private static final String TOPIC = "transacted";
    private static final Pattern VALUE = Pattern.compile("\"value\":\"(\\w+)\"");
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static final List<KafkaProducer<String, String>> PRODUCERS = new ArrayList<>();

    @BeforeAll
    static void write() throws Exception {
        try (var admin =
                Admin.create(Map.of("bootstrap.servers", Node.shared().bootstrapServers()))) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(TOPIC, 1, (short) 1)
                                            .configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
        }
        begin("committed").commitTransaction();
        begin("aborted").abortTransaction();
        begin("open");
    }

    /** The transactional id is also the record's value. */
    private static KafkaProducer<String, String> begin(String id) throws Exception {
        var producer = producer(id);
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, "key", id)).get();
        return producer;
    }

    private static KafkaProducer<String, String> producer(String id) {
        var strings = new StringSerializer();
        var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                Node.shared().bootstrapServers(),
                                "transactional.id",
                                id),
                        strings,
                        strings);
        PRODUCERS.add(producer);
        producer.initTransactions();
        return producer;
    }

    @AfterAll
    static void close() {
        PRODUCERS.forEach(producer -> producer.close(java.time.Duration.ZERO));
    }

    private static String ask(String method, String path, String body, String... headers)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(Node.shared().httpUrl() + path))
                        .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString()).body();
    }

    private static List<String> values(String body) {
        return VALUE.matcher(body).results().map(found -> found.group(1)).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "/topics/transacted/records?from=earliest,application/json",
        "/topics/transacted/records?from=-1,application/json",
        "/topics/transacted/records?order=time,application/json",
        "/topics/transacted/records?to=latest,application/x-ndjson",
        "/topics/transacted/records?search=key=key,text/event-stream",
        "/topics/transacted/table,application/json",
        "/topics/transacted/table/key,application/json"
    })
    void aReadReturnsOnlyTheCommittedRecord(String path, String type) throws Exception {
        assertThat(values(ask("GET", path, "", "Accept", type))).containsExactly("committed");
    }

    @Test
    void anUncommittedReadReturnsAllRecords() throws Exception {
        String path = "/topics/transacted/records?isolation=uncommitted";
        assertThat(values(ask("GET", path, ""))).containsExactly("committed", "aborted", "open");
    }

    @Test
    void aSocketAndARestConsumerGetTheCommittedRecord() throws Exception {
        var heard = new LinkedBlockingQueue<String>();
        var listener =
                new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean l) {
                        heard.add(text.toString());
                        from.request(1);
                        return null;
                    }
                };
        WebSocket socket =
                CLIENT.newWebSocketBuilder()
                        .buildAsync(
                                URI.create(
                                        Node.shared().httpUrl().replace("http", "ws")
                                                + "/topics/transacted/ws?from=earliest"),
                                listener)
                        .join();
        assertThat(values(heard.poll(10, TimeUnit.SECONDS))).containsExactly("committed");
        socket.abort();

        String type = "application/vnd.kafka.v2+json";
        ask(
                "POST",
                "/consumers/transacted",
                "{\"name\":\"one\",\"format\":\"text\",\"auto.offset.reset\":\"earliest\"}",
                "Content-Type",
                type);
        String consumer = "/consumers/transacted/instances/one";
        ask(
                "POST",
                consumer + "/subscription",
                "{\"topics\":[\"" + TOPIC + "\"]}",
                "Content-Type",
                type);
        String records =
                ask(
                        "GET",
                        consumer + "/records?timeout=10000&fetch.min.bytes=1",
                        "",
                        "Accept",
                        type);
        assertThat(records).contains("committed").doesNotContain("aborted", "open");
        ask("DELETE", consumer, "");
    }

    private static String run(String... words) {
        Program command = TaffrailCommand.run(words);
        return command.output();
    }

    /** The last offset that the consumer can reach is the abort marker. */
    @Test
    void theLastRecordIsFoundBeforeAnAbortedTransaction() {
        // In a separate process, because the command does not print through System.out.
        Program consumed =
                Program.run(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Taffrail.class.getName(),
                        "consume",
                        TOPIC,
                        "--brokers=" + Node.shared().bootstrapServers(),
                        "-o",
                        "-1",
                        "-e");
        assertThat(consumed.output()).endsWith("committed\n").doesNotContain("aborted");
    }

    @Test
    void theCommandsShowAndEndTheOpenTransaction() throws Exception {
        String http = "--http=" + Node.shared().httpUrl();
        String brokers = "--brokers=" + Node.shared().bootstrapServers();
        assertThat(run("consume", TOPIC, brokers, http, "--search", "key=key"))
                .isEqualTo("committed\n");

        var late = begin("late");
        assertThat(run("transaction", "list", http, "--state", "open", "--id", "late|committed"))
                .containsPattern("late +ongoing +\\d+s +\\d+ +1\n")
                .doesNotContain("committed");
        assertThat(run("transaction", "describe", http, "late"))
                .contains("state: ongoing", "timeout: 60s")
                .containsPattern("transacted +0 +\\d+ +\\d+");
        String inTopic = run("transaction", "list", http, "--topic", TOPIC, "--format", "json");
        assertThat(inTopic).contains("\"id\":\"late\",\"hanging\":false", "\"id\":\"open\"");
        String producer =
                inTopic.replaceAll("(?s).*\"producer_id\":(\\d+),\"id\":\"late\".*", "$1");
        assertThat(
                        run(
                                "transaction",
                                "abort",
                                http,
                                "--topic",
                                TOPIC,
                                "--partition",
                                "0",
                                "--producer",
                                producer))
                .contains("its coordinator tracks it as late");

        assertThat(run("transaction", "abort", http, "late", "--dry-run"))
                .isEqualTo("would abort the transaction of late\n");
        assertThat(run("transaction", "abort", http, "late"))
                .isEqualTo("aborted the transaction of late\n");
        assertThat(run("transaction", "list", http, "--state", "open", "--id", "late"))
                .doesNotContain("late");
        assertThatThrownBy(late::commitTransaction).isInstanceOf(KafkaException.class);
        assertThat(run("transaction", "abort", http, "late")).contains("no open transaction");
    }
}
