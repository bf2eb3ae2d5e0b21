package io.taffrail.systemtest.backup;

import static io.taffrail.systemtest.backup.RestoringClient.batch;
import static io.taffrail.systemtest.backup.RestoringClient.joined;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.ScriptedMirror;
import io.taffrail.systemtest.SecuredNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the mirror writes to a mirrored topic. */
@Tag("system")
class MirroredWritesTest extends MirroredNode {

    @Test
    void kafkaProducersFailWithoutRetrying() throws Exception {
        // They would retry for a day.
        for (Map<String, Object> settings :
                List.<Map<String, Object>>of(
                        Map.of("enable.idempotence", false, "delivery.timeout.ms", 86_400_000),
                        Map.of("delivery.timeout.ms", 86_400_000),
                        Map.of("transactional.id", "writer", "delivery.timeout.ms", 86_400_000))) {
            try (var producer = producer(settings)) {
                boolean isTransactional = settings.containsKey("transactional.id");
                if (isTransactional) {
                    producer.initTransactions();
                    producer.beginTransaction();
                }
                assertThatThrownBy(producer.send(new ProducerRecord<>("orders", "x"))::get)
                        .hasCauseInstanceOf(PolicyViolationException.class)
                        .hasMessageContainingAll(READ_ONLY.formatted("orders"), REMEDY);
                if (isTransactional) {
                    producer.abortTransaction();
                }
            }
        }
        for (String isIdempotent : List.of("false", "true")) {
            Program kcat =
                    Program.runWithInput(
                            "x\n",
                            "kcat",
                            "-b",
                            node.bootstrapServers(),
                            "-P",
                            "-t",
                            "orders",
                            "-X",
                            "enable.idempotence=" + isIdempotent);
            assertThat(kcat.output()).contains("Policy violation");
            assertThat(kcat.exitCode()).isNotZero();
        }
        assertThat(offset("orders", OffsetSpec.latest())).isEqualTo(1_007);
    }

    @Test
    void everyHttpInterfaceRejectsWrites() throws Exception {
        String records = "/topics/prices/records";
        String v3 = V3 + "/topics/prices";
        for (String response :
                List.of(
                        curl(records + "?key=k", "-dx"),
                        curl(records + "?key=k", "-dx", "-HIdempotency-Key:1"),
                        curl(records + "?key=k", "-XDELETE"),
                        curl(records + "?mode=csv", "-da,b\n1,2"),
                        curl(records, "-HContent-Type:application/x-ndjson", "-d{}\n{}"),
                        curl("/topics/prices/table/a", "-XPUT", "-dx"),
                        curl("/topics/prices/table/c", "-XPUT", "-dx", "-HIf-None-Match:*"),
                        curl("/topics/prices/table/a", "-XDELETE"),
                        curl(
                                "/transactions",
                                "-d{\"records\":[{\"topic\":\"prices\",\"key\":\"k\",\"value\":1}]}"),
                        curl(
                                "/topics/prices",
                                "-HContent-Type:application/vnd.kafka.json.v2+json",
                                "-d{\"records\":[{\"key\":1,\"value\":1}]}"),
                        curl(v3 + "/records", JSON, "-d{\"value\":{\"type\":\"JSON\",\"data\":1}}"),
                        curl(v3 + "/records:delete", JSON, "-d{\"before\":\"latest\"}"),
                        curl(v3, JSON, "-XPATCH", "-d{\"partitions_count\":2}"),
                        curl(
                                V3 + "/topic-definitions/prices",
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"prices\",\"partitions\":2}"))) {
            assertThat(response).contains(READ_ONLY.formatted("prices"), REMEDY).endsWith("400");
        }
        awaitFrames("/topics/prices/produce", "x", READ_ONLY.formatted("prices"));
        assertThat(offset("prices", OffsetSpec.latest())).isEqualTo(1_007);
    }

    @Test
    void deadLettersWaitForThePromotionOfTheirTopic() throws Exception {
        mirrored("jobs", Map.of());
        mirror.create("dlq.jobs", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        String queue = "/topics/jobs/queues/failing";
        assertThat(
                        curl(
                                queue,
                                "-XPUT",
                                "-d{\"configs\":{\"errors.deadletterqueue.topic.name\":\"dlq.jobs\"}}"))
                .contains("dlq.jobs");
        String receipt =
                json(queue + "/receive?limit=1&wait=30s", "-XPOST")
                        .at("/records/0/receipt")
                        .toString();
        assertThat(curl(queue + "/reject", "-d{\"receipts\":[" + receipt + "]}")).contains("ok");

        soon().untilAsserted(() ->
                assertThat(curl(queue)).contains(READ_ONLY.formatted("dlq.jobs"), REMEDY));
        promote("dlq.jobs");
        soon().until(() -> offset("dlq.jobs", OffsetSpec.latest()) == 1);
    }

    @Test
    void theRegistryServesAnotherRegistrysTopicAndContinuesItsIds() throws Exception {
        assertThat(curl("/schemas/ids/42")).endsWith("404");
        mirror.create("_schemas", 1, Map.of());
        String noop = "{\"keytype\":\"NOOP\",\"magic\":0}";
        String key = "{\"keytype\":\"SCHEMA\",\"subject\":\"%s\",\"version\":1,\"magic\":1}";
        String value =
                "{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schema\":\"\\\"%s\\\"\",\"deleted\":%b,\"offset\":3,\"ts\":1}";
        copy(
                "_schemas",
                joined(
                        batch(0, 1, noop, null),
                        batch(
                                1,
                                1,
                                "{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}",
                                "{\"compatibilityLevel\":\"FULL\"}"),
                        batch(
                                2,
                                1,
                                key.formatted("names-value"),
                                value.formatted("names-value", 42, "string", false)),
                        batch(
                                3,
                                1,
                                key.formatted("old-value"),
                                value.formatted("old-value", 57, "int", true)),
                        batch(
                                4,
                                1,
                                "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"old-value\",\"magic\":0}",
                                "{\"subject\":\"old-value\",\"version\":1}"),
                        batch(5, 1, noop, null),
                        GapBatch.of(6, 9, -1, 1)));

        soon().untilAsserted(() -> assertThat(curl("/schemas/ids/42")).contains("string"));
        assertThat(curl("/subjects")).startsWith("[\"names-value\"]");
        assertThat(curl("/config")).contains("FULL");
        assertThat(register("names-value", "string"))
                .as("as a serializer does")
                .contains("\"id\":42");
        assertThat(register("sizes-value", "long"))
                .contains(READ_ONLY.formatted("_schemas"), REMEDY)
                .endsWith("422");

        promote("_schemas");
        soon().untilAsserted(
                        () -> assertThat(register("sizes-value", "long")).contains("\"id\":10058"));
    }

    @Test
    void aUserWithAllPermissionsCannotDoWhatTheMirrorDoes() throws Exception {
        try (var site =
                new SecuredSite(
                        directory.resolve("secured"),
                        Map.of("allow.everyone.if.no.acl.found", "true"))) {
            site.call("PUT", V3 + "/users/eve", "{'password':'" + SecuredNode.PASSWORD + "'}");
            Map<String, Object> ofAdmin = new HashMap<>();
            site.kafka(SecuredNode.ADMIN)
                    .forEach((name, value) -> ofAdmin.put(name.toString(), value));
            try (var other = new ScriptedMirror(ofAdmin);
                    var root = Admin.create(ofAdmin);
                    var eve = Admin.create(site.kafka("eve"));
                    var producer =
                            new KafkaProducer<>(
                                    site.kafka("eve"),
                                    new StringSerializer(),
                                    new StringSerializer())) {
                other.createStatusTopic();
                other.create("t", 1, Map.of());
                other.report("t", 0, Partition.NOT_KNOWN);
                var purge = Map.of(new TopicPartition("t", 0), RecordsToDelete.beforeOffset(0));
                var grow = Map.of("t", NewPartitions.increaseTo(2));

                assertThatThrownBy(eve.deleteRecords(purge).all()::get)
                        .hasCauseInstanceOf(PolicyViolationException.class);
                assertThatThrownBy(eve.createPartitions(grow).all()::get)
                        .hasMessageContaining(REMEDY);
                assertThatThrownBy(
                                producer.send(new ProducerRecord<>(MirrorStatus.TOPIC, "k", "v"))
                                        ::get)
                        .hasMessageContaining("only `taffrail mirror`");
                root.deleteRecords(purge).all().get();
                root.createPartitions(grow).all().get();
            }
        }
    }

    private static String register(String subject, String type) {
        return curl(
                "/subjects/" + subject + "/versions",
                JSON,
                "-d{\"schema\":\"\\\"" + type + "\\\"\"}");
    }
}
