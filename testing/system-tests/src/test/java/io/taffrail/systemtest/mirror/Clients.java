package io.taffrail.systemtest.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients, for one cluster. Keys and values are bytes, written as Latin-1 text. */
final class Clients implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    static final int SCHEMA_ID = 41;

    /** As Confluent's registry stores it. */
    private static final String SCHEMA_KEY =
            "{\"keytype\":\"SCHEMA\",\"subject\":\"payments-value\",\"version\":1,\"magic\":1}";

    private static final String SCHEMA_VALUE =
            """
            {"subject":"payments-value","version":1,"id":41,"deleted":false,"schema":\
            "{\\"type\\":\\"record\\",\\"name\\":\\"Payment\\",\\"fields\\":[{\\"name\\":\\"cents\\",\\"type\\":\\"int\\"}]}"}\
            """;

    final String servers;
    final Admin admin;

    Clients(String servers) {
        this.servers = servers;
        this.admin = Admin.create(Map.of("bootstrap.servers", servers));
    }

    /** A record of that schema, for an amount below 64. */
    static String payment(int cents) {
        return "\0\0\0\0" + (char) SCHEMA_ID + (char) (2 * cents);
    }

    void registerSchema() throws Exception {
        create("_schemas", 1, "cleanup.policy", "compact");
        try (var producer = producer()) {
            producer.send(
                    new ProducerRecord<>("_schemas", "{\"keytype\":\"NOOP\",\"magic\":0}", null));
            producer.send(new ProducerRecord<>("_schemas", SCHEMA_KEY, SCHEMA_VALUE)).get();
        }
    }

    /** Returns once the partitions have leaders. */
    void create(String topic, int partitions, String... settings) throws Exception {
        var created =
                new NewTopic(topic, Optional.of(partitions), Optional.empty())
                        .configs(map(settings));
        admin.createTopics(List.of(created)).all().get();
        await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> ends(topic).size() == partitions);
    }

    private static Map<String, String> map(String... namesAndValues) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    private Map<String, Object> settings(String... more) {
        Map<String, Object> settings = new HashMap<>(map(more));
        settings.put("bootstrap.servers", servers);
        return settings;
    }

    KafkaProducer<String, String> producer(String... settings) {
        var text = new StringSerializer();
        text.configure(Map.of("serializer.encoding", "ISO-8859-1"), false);
        return new KafkaProducer<>(settings(settings), text, text);
    }

    KafkaConsumer<String, String> consumer(String... more) {
        var text = new StringDeserializer();
        text.configure(Map.of("deserializer.encoding", "ISO-8859-1"), false);
        Map<String, Object> settings = settings(more);
        settings.putAll(
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        "false",
                        "fetch.max.wait.ms",
                        "20",
                        "allow.auto.create.topics",
                        "false"));
        return new KafkaConsumer<>(settings, text, text);
    }

    /** Writes one batch to the first partition. */
    void write(String topic, int count) {
        try (var producer = producer("linger.ms", "10000")) {
            IntStream.range(0, count)
                    .forEach(i ->
                            producer.send(
                                    new ProducerRecord<>(topic, 0, "key-" + i, "value-" + i)));
        }
    }

    void purge(String topic, long offset) throws Exception {
        admin.deleteRecords(
                        Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        group,
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, "note")))
                .all()
                .get();
    }

    /** The offset and metadata for each partition. */
    Map<TopicPartition, String> committed(String group) throws Exception {
        return admin
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .entrySet()
                .stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each ->
                                        each.getValue().offset()
                                                + " "
                                                + each.getValue().metadata()));
    }

    String setting(String topic, String name) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
    }

    Map<TopicPartition, Long> ends(String topic) throws Exception {
        return offsets(topic, OffsetSpec.latest());
    }

    Map<TopicPartition, Long> offsets(String topic, OffsetSpec which) throws Exception {
        Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
        admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .forEach(
                        each -> partitions.put(new TopicPartition(topic, each.partition()), which));
        return admin.listOffsets(partitions).all().get().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
    }

    /** The committed records, ordered by partition and offset. */
    List<ConsumerRecord<String, String>> read(String topic) throws Exception {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = consumer()) {
            consumer.assign(ends(topic).keySet());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(20)).forEach(records::add);
                        return ends.entrySet().stream()
                                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
        }
        records.sort(Comparator.comparingInt(ConsumerRecord::partition));
        return records;
    }

    /** Everything that a consumer can see of each committed record. */
    List<String> describe(String topic) throws Exception {
        return read(topic).stream()
                .map(each ->
                        "%d@%d %s %d %s=%d %s"
                                .formatted(
                                        each.partition(),
                                        each.offset(),
                                        each.timestampType(),
                                        each.timestamp(),
                                        each.key(),
                                        Objects.hashCode(each.value()),
                                        each.headers()))
                .toList();
    }

    /** The latest value of each key. */
    Map<String, String> table(String topic) throws Exception {
        Map<String, String> table = new HashMap<>();
        read(topic).forEach(each -> table.compute(each.key(), (_, _) -> each.value()));
        return table;
    }

    void awaitCopyOf(Clients source, String topic) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> {
                    assertThat(ends(topic)).isEqualTo(source.ends(topic));
                    assertThat(offsets(topic, OffsetSpec.earliest()))
                            .isEqualTo(source.offsets(topic, OffsetSpec.earliest()));
                });
    }

    /** Runs {@code taffrail mirror} with this cluster as the target. */
    Program mirror(String... words) {
        return TaffrailCommand.run(
                Stream.of(List.of("mirror"), List.of(words), List.of("-b", servers))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    static String succeeds(Program program) {
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    static String fails(Program program) {
        assertThat(program.exitCode()).as(program.output()).isOne();
        return program.output();
    }

    @Override
    public void close() {
        admin.close();
    }
}
