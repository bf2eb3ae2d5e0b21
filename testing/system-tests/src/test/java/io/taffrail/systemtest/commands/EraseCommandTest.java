package io.taffrail.systemtest.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code taffrail erase} on a secured node, with everything that can hold a key's records. */
@Tag("system")
class EraseCommandTest {
    private static final String ADMIN = SecuredNode.ADMIN;

    @TempDir private static Path directory;
    private static SecuredCalls node;

    @BeforeAll
    static void start() throws Exception {
        node = new SecuredCalls(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void noFileHasTheKeyOrItsValuesAndTheHistoryNamesTheUser() throws Exception {
        create("orders");
        String webhook = "/topics/orders/webhooks/hook";
        node.call("PUT", webhook, "{'targets':true}");
        node.call("PUT", webhook + "/targets/ann-4711", "{'url':'%s'}".formatted(node.workerUrl()));
        node.call("PUT", webhook + "/targets/bob", "{'url':'%s'}".formatted(node.workerUrl()));
        node.call("POST", "/topics/orders/records?key=ann-4711", "'ann-sent'");
        node.call("POST", "/topics/orders/records?key=bob", "'bob-sent'");
        node.call("POST", "/topics/orders/records?key=ann-4711&deliver_after=1h", "'ann-later'");
        await().until(() ->
                node.call("GET", webhook + "/targets/bob/attempts", "").path("attempts").size()
                        == 1);
        assertThat(filesWith("ann-4711")).isNotEmpty();

        Program plan = erase(ADMIN, "", "--key ann-4711 --key nobody orders --dry-run");
        assertThat(plan.output())
                .contains(
                        "from topic orders: 1 record, 1 scheduled record, 1 webhook target.",
                        "Keys without records: nobody",
                        "These webhooks read orders");
        Program erased = erase(ADMIN, "\uFEFF ann-4711 \r\n\r\n", "--keys-file - orders");

        assertThat(erased.exitCode()).as(erased.output()).isZero();
        assertThat(erased.output()).contains("of 1 key from orders is complete.");
        for (String text : List.of("ann-4711", "ann-sent", "ann-later")) {
            assertThat(filesWith(text)).as(text).isEmpty();
        }
        assertThat(filesWith("bob-sent")).isNotEmpty();
        assertThat(node.call("GET", webhook + "/targets", "").findValuesAsString("key"))
                .containsExactly("bob");
        assertThat(node.call("GET", "/topics/orders/scheduled", "").path("records")).isEmpty();
        assertThat(node.call("GET", webhook + "/attempts", "").path("attempts")).isEmpty();
        node.call("POST", "/topics/orders/records?key=bob", "'bob-again'");
        await().until(() ->
                node.call("GET", webhook + "/targets/bob/attempts", "").path("attempts").size()
                        == 1);
        assertThat(node.call("GET", "/ui/v1/events?q=orders", "").toString())
                .containsPattern("(?i)eras[^}]*User:admin")
                .doesNotContain("ann-4711");
    }

    @Test
    void unfinishedJobsAreSkippedWithoutALossAndDeadLetterCopiesAreNamed() {
        create("jobs");
        create("dlq.jobs");
        node.call(
                "PUT",
                "topics/dlq.jobs/configs/errors.deadletterqueue.group.enable",
                "{'value':'true'}");
        String queue = "/topics/jobs/queues/workers";
        node.call("PUT", queue, "{'configs':{'errors.deadletterqueue.topic.name':'dlq.jobs'}}");
        for (String key : List.of("ann", "ann", "bob", "ann")) {
            node.call("POST", "/topics/jobs/records?key=" + key, "1");
        }
        JsonNode job = node.call("POST", queue + "/receive?limit=1&wait=30s", "").at("/records/0");
        node.call("POST", queue + "/reject", "{'receipts':[%s]}".formatted(job.get("receipt")));
        await().until(() -> node.call("GET", queue, "").path("dead_lettered").asInt(0) == 1);

        assertThat(erase(ADMIN, "", "--key ann jobs").output())
                .contains("is complete", "Topic dlq.jobs can have copies of the records of jobs");

        JsonNode jobs = node.call("POST", queue + "/receive?limit=10&wait=30s", "");
        assertThat(jobs.findValuesAsString("key")).containsExactly("bob");
        node.call(
                "POST",
                queue + "/ack",
                "{'receipts':[%s]}".formatted(jobs.at("/records/0/receipt")));
        await().untilAsserted(() -> {
            assertThat(node.call("POST", queue + "/receive", "").path("records")).isEmpty();
            assertThat(node.call("GET", queue, "").path("ready").asInt()).isZero();
        });
        assertThat(node.call("GET", "losses?topic=jobs", "").path("data")).isEmpty();
        assertThat(
                        node.call("GET", "/topics/jobs/records?from=earliest&search=1", "")
                                .findValuesAsString("key"))
                .containsExactly("bob");
        assertThat(erase(ADMIN, "", "--key ann jobs dlq.jobs --dry-run").output())
                .contains("from topic dlq.jobs: 1 record.", "from topic jobs: 0 records.")
                .doesNotContain("can have copies");
    }

    @Test
    void aSchemaInAHeaderIsFoundInAbortedAndOpenTransactions() throws Exception {
        create("payments");
        int id =
                node.call("POST", "/subjects/payer/versions", "{'schema':'\\'string\\''}")
                        .path("id")
                        .asInt();
        Properties settings = node.kafka(ADMIN);
        settings.put("transactional.id", "payer");
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(payment(id, "eve", "eve-aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(payment(id, "eve", "eve-open"));
            producer.send(payment(id, "joe", "joe-open")).get();

            assertThat(erase(ADMIN, "", "--key eve payments --dry-run").output())
                    .contains("from topic payments: 2 records.");
            assertThat(erase(ADMIN, "", "--key eve payments").output()).contains("is complete");
            producer.commitTransaction();
        }

        assertThat(filesWith("eve-aborted")).isEmpty();
        assertThat(filesWith("eve-open")).isEmpty();
        await().untilAsserted(() ->
                assertThat(
                                node.call("GET", "/topics/payments/records?from=earliest", "")
                                        .findValuesAsString("key"))
                        .containsExactly("joe"));
    }

    private static ProducerRecord<byte[], byte[]> payment(int schemaId, String key, String value) {
        byte[] avro = ((char) (2 * key.length()) + key).getBytes(UTF_8);
        var record = new ProducerRecord<>("payments", avro, value.getBytes(UTF_8));
        record.headers()
                .add(
                        "__key_schema_id",
                        ByteBuffer.allocate(5).put((byte) 0).putInt(schemaId).array());
        return record;
    }

    @Test
    void aUserErasesAndSeesOnlyTopicsThatTheyMayDelete() {
        create("mine");
        create("theirs");
        node.call("PUT", "users/clerk", "{'password':'s3cret'}");
        node.call(
                "POST",
                "acls",
                "{'resource_type':'TOPIC','resource_name':'mine','pattern_type':'LITERAL','principal':'User:clerk','host':'*','operation':'DELETE','permission':'ALLOW'}");
        assertThat(erase(ADMIN, "", "--key k theirs").exitCode()).isZero();

        Program denied = erase("clerk", "", "--key k mine theirs");
        Program started = erase("clerk", "", "--key k mine --no-wait --format json");

        assertThat(denied.exitCode()).as(denied.output()).isEqualTo(1);
        String id = JsonMapper.shared().readTree(started.output()).path("erasure_id").asString();
        assertThat(erase("clerk", "", "--status " + id).output()).contains("from mine is complete");
        assertThat(erase("clerk", "", "--list").output())
                .contains(id, "User:clerk")
                .doesNotContain("theirs");
    }

    private static void create(String topic) {
        node.call("POST", "topics", "{'topic_name':'%s','partitions_count':1}".formatted(topic));
    }

    private static Program erase(String user, String input, String arguments) {
        return node.run(
                user,
                input,
                List.of(("erase --http " + node.httpUrl() + " " + arguments).split(" ")));
    }

    private static List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(
                directory.resolve("data"),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        try {
                            if (attributes.isRegularFile()
                                    && Files.readString(file, ISO_8859_1).contains(text)) {
                                found.add(file);
                            }
                        } catch (NoSuchFileException e) {
                            // The node is running, and has replaced it.
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure)
                            throws IOException {
                        return failure instanceof NoSuchFileException
                                ? FileVisitResult.CONTINUE
                                : super.visitFileFailed(file, failure);
                    }
                });
        return found;
    }
}
