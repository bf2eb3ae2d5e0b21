package io.taffrail.systemtest.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes what a sample contains, as far as the features of its level allow. */
record Workload(int level, SampleNodes nodes, Admin admin, short replicas) {

    static final int LEVEL_OF_GROUPS = 3;

    /** Also of compaction, transactions, quotas and schemas. */
    static final int LEVEL_OF_USERS = 5;

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static final int RECORDS = 30;

    void write() throws Exception {
        topics();
        settings();
        if (level >= LEVEL_OF_GROUPS) {
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(ORDERS, new OffsetAndMetadata(7, "note")))
                    .all()
                    .get();
        }
        if (level >= LEVEL_OF_USERS) {
            table();
            transactions();
            users();
            schemas();
        }
    }

    /** The metadata log also keeps commands that were rejected or undone. */
    private void topics() throws Exception {
        create("orders", 2, Map.of());
        assertThatThrownBy(() -> create("orders", 1, Map.of()))
                .hasCauseInstanceOf(TopicExistsException.class);
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all().get();
        produce("orders", 3, "none");
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(2))).all().get();
        create("recreated", 1, Map.of());
        produce("recreated", 1, "none");
        admin.deleteTopics(List.of("recreated")).all().get();
        create("recreated", 2, Map.of());
        produce("recreated", 2, "gzip");
    }

    private void settings() throws Exception {
        set(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), "max.message.bytes", "500000");
        set(new ConfigResource(ConfigResource.Type.BROKER, ""), "log.segment.bytes", "67108864");
    }

    private void table() throws Exception {
        // Compaction must not change the sample as it ages.
        create(
                "table",
                1,
                Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "9000000000000"));
        try (var producer = producer(nodes, Map.of())) {
            producer.send(new ProducerRecord<>("table", "kept", "value")).get();
            producer.send(new ProducerRecord<>("table", "deleted", "value")).get();
            producer.send(new ProducerRecord<>("table", "deleted", null)).get();
        }
    }

    @SuppressWarnings("removal")
    private void transactions() throws Exception {
        create("payments", 1, Map.of());
        try (var producer = producer(nodes, Map.of("transactional.id", "ledger"))) {
            producer.initTransactions();
            for (int number = 0; number < 3; number++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("payments", "payment-" + number)).get();
                producer.sendOffsetsToTransaction(
                        Map.of(ORDERS, new OffsetAndMetadata(3 + number)),
                        new ConsumerGroupMetadata("ledger"));
                if (number == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    private void users() throws Exception {
        var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);
        admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion("app", credential, "sample")))
                .all()
                .get();
        admin.alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        new ClientQuotaEntity(
                                                Map.of(ClientQuotaEntity.USER, "app")),
                                        List.of(
                                                new ClientQuotaAlteration.Op(
                                                        "producer_byte_rate", 1e6)))))
                .all()
                .get();
    }

    private void schemas() throws Exception {
        String avro = "{'type':'record','name':'Order','fields':[{'name':'id','type':'int'}%s]}";
        register("avro-value", "AVRO", avro.formatted(""));
        register("avro-value", "AVRO", avro.formatted(",{'name':'n','type':'int','default':1}"));
        register("json-value", "JSON", "{'type':'object'}");
        register("proto-value", "PROTOBUF", "syntax = 'proto3'; message Order { int32 id = 1; }");
    }

    private void register(String subject, String type, String schema) throws Exception {
        String body =
                "{\"schemaType\":\"%s\",\"schema\":\"%s\"}"
                        .formatted(type, schema.replace("'", "\\\""));
        var request =
                HttpRequest.newBuilder(
                                URI.create(nodes.httpUrl() + "/subjects/" + subject + "/versions"))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body));
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(request.build(), BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }

    /** Retention must not delete the records as the sample ages. */
    private void create(String topic, int partitions, Map<String, String> more) throws Exception {
        var settings = new HashMap<>(more);
        settings.put("retention.ms", "-1");
        admin.createTopics(List.of(new NewTopic(topic, partitions, replicas).configs(settings)))
                .all()
                .get();
    }

    private void set(ConfigResource resource, String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private void produce(String topic, int partitions, String compression) throws Exception {
        try (var producer = producer(nodes, Map.of("compression.type", compression))) {
            for (int number = 0; number < RECORDS; number++) {
                var record =
                        new ProducerRecord<>(
                                topic,
                                number % partitions,
                                number % 5 == 0 ? null : "key-" + number,
                                "{\"city\":\"Zürich\",\"number\":" + number + "}");
                record.headers().add("source", compression.getBytes(UTF_8));
                producer.send(record).get();
            }
        }
    }

    static KafkaProducer<String, String> producer(SampleNodes nodes, Map<String, String> more) {
        var settings = new HashMap<String, Object>(more);
        settings.put("bootstrap.servers", nodes.bootstrapServers());
        settings.put("linger.ms", 0);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
