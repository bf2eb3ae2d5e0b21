package io.taffrail.systemtest.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Delayed delivery needs exactly the permissions of its topic, with every kind of client. */
@Tag("system")
class ScheduleAccessTest {

    private static final String WRITER = "later-writer";
    private static final String READER = "later-reader";
    private static final String STRANGER = "later-stranger";
    private static final List<String> TOPICS =
            List.of("later-http", "later-kafka", "later-command");
    private static SecuredCalls node;

    @BeforeAll
    static void start() throws Exception {
        node = SecuredCalls.shared();
        for (String topic : TOPICS) {
            node.call(
                    "POST", "topics", "{'topic_name':'%s','partitions_count':2}".formatted(topic));
        }
        addUser(STRANGER, "ALL", "__scheduled.later-");
        addUser(WRITER, "WRITE", "later-");
        addUser(READER, "READ", "later-");
        await().until(() ->
                node.send(READER, "GET", "/topics/later-http/scheduled", "").statusCode() == 200);
    }

    private static void addUser(String name, String operation, String prefix) {
        node.call("PUT", "users/" + name, "{'password':'%s'}".formatted(SecuredNode.PASSWORD));
        node.call(
                "POST",
                "acls",
                "{'resource_type':'TOPIC','resource_name':'%s','pattern_type':'PREFIXED','principal':'User:%s','host':'*','operation':'%s','permission':'ALLOW'}"
                        .formatted(prefix, name, operation));
    }

    @AfterAll
    static void deleteTopics() {
        TOPICS.forEach(topic -> node.call("DELETE", "topics/" + topic, ""));
    }

    private static int status(String user, String method, String path) {
        return node.send(user, method, path, method.equals("POST") ? "1" : "").statusCode();
    }

    @Test
    void writersScheduleAndCancelAndReadersList() {
        String post = "/topics/later-http/records?deliver_after=1d&deliver_id=a";
        String record = "/topics/later-http/scheduled/a";

        assertThat(status(READER, "POST", post)).isEqualTo(403);
        assertThat(status(WRITER, "POST", post)).isEqualTo(202);
        assertThat(status(WRITER, "GET", record)).isEqualTo(403);
        assertThat(status(READER, "GET", record)).isEqualTo(200);
        assertThat(status(STRANGER, "GET", "/topics/__scheduled.later-http/records"))
                .isEqualTo(403);
        assertThat(status(READER, "DELETE", record)).isEqualTo(403);
        assertThat(status(WRITER, "DELETE", record)).isEqualTo(200);
    }

    @Test
    void aTokenForOneKeyCannotReachTheRecordsOfOthers() throws Exception {
        String token =
                node.call(
                                "POST",
                                "/tokens",
                                "{'topic':'later-http','operations':['READ','WRITE'],'key':'mine'}")
                        .path("token")
                        .asString();
        Function<String, String> curl =
                rest ->
                        Program.shell(
                                        "curl -s -o /dev/null -w '%%{http_code}' -H 'Authorization: Bearer %s' %s/topics/later-http/%s"
                                                .formatted(token, node.httpUrl(), rest))
                                .output();

        assertThat(curl.apply("'records?key=mine&deliver_after=1d' -d 1")).isEqualTo("202");
        assertThat(
                        Stream.of(
                                        "'records?key=other&deliver_after=1d' -d 1",
                                        "'records?key=mine&deliver_after=1d&deliver_id=a' -d 1",
                                        "scheduled",
                                        "scheduled/a -X DELETE")
                                .map(curl))
                .containsOnly("403");
    }

    @Test
    void aKafkaProducerSchedulesWithTheWritePermissionAndLearnsOfErrorsAtOnce() throws Exception {
        try (var writer = producer(WRITER);
                var stranger = producer(STRANGER)) {
            writer.send(pending("cancelled", "2200-01-01T00:00:00Z")).get();
            writer.send(new ProducerRecord<>("__scheduled.later-kafka", "cancelled", null)).get();
            writer.send(pending("due", "2001-01-01T00:00:00Z")).get();

            assertThatThrownBy(() -> writer.send(pending("invalid", "tomorrow")).get())
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("invalid deliver-at 'tomorrow'");
            assertThatThrownBy(() -> stranger.send(pending("denied", "2001-01-01T00:00:00Z")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }

        JsonNode records =
                await().atMost(Duration.ofMinutes(1))
                        .until(
                                () ->
                                        node.call(
                                                        "GET",
                                                        "/topics/later-kafka/records?from=earliest&isolation=committed",
                                                        "")
                                                .path("records"),
                                found -> !found.isEmpty());
        assertThat(records.findValuesAsString("key")).containsExactly("due");
        assertThat(node.call("GET", "/topics/later-kafka/scheduled", "").path("records")).isEmpty();
    }

    private static KafkaProducer<String, String> producer(String user) {
        return new KafkaProducer<>(
                node.kafka(user), new StringSerializer(), new StringSerializer());
    }

    private static ProducerRecord<String, String> pending(String id, String time) {
        var record = new ProducerRecord<>("__scheduled.later-kafka", id, "value");
        record.headers().add("deliver-at", time.getBytes(UTF_8));
        return record;
    }

    @Test
    void theCommandLineSchedulesListsAndCancels() {
        assertThat(
                        run(
                                WRITER,
                                "produce later-command text -k ada --deliver-at 2200-01-01 --deliver-id c"))
                .contains("scheduled c for 2200-01-01T00:00:00.000Z");
        assertThat(run(READER, "schedule list later-command"))
                .containsPattern("c +2200-01-01T00:00:00.000Z +pending +ada");
        assertThat(run(READER, "schedule describe later-command c"))
                .containsPattern("value.* text");
        assertThat(run(SecuredNode.ADMIN, "topic delete later-command --dry-run"))
                .contains("scheduled for later delivery");
        assertThat(run(WRITER, "schedule cancel later-command c")).contains("cancelled record c");
        assertThat(run(READER, "schedule describe later-command")).containsPattern("pending.* 0");
    }

    private static String run(String user, String line) {
        Program run = node.run(user, "", List.of((line + " --http " + node.httpUrl()).split(" ")));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }
}
