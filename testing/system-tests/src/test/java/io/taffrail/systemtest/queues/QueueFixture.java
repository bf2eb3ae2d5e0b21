package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic and a share group of the same name, accessed through Kafka's clients. */
final class QueueFixture implements AutoCloseable {

    final String name;
    final Admin admin;
    private final Map<String, Object> client;

    QueueFixture(Map<String, Object> client, String name) {
        this.client = client;
        this.name = name;
        this.admin = Admin.create(client);
    }

    QueueFixture(Standalone node, String name) {
        this(Map.of("bootstrap.servers", node.bootstrapServers()), name);
    }

    QueueFixture create(int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
        return this;
    }

    /**
     * @param settings each as name=value
     */
    QueueFixture set(String... settings) throws Exception {
        var group = new ConfigResource(ConfigResource.Type.GROUP, name);
        List<ConfigEntry> entries =
                Stream.of(settings)
                        .map(each -> new ConfigEntry(each.split("=")[0], each.split("=")[1]))
                        .toList();
        admin.incrementalAlterConfigs(
                        Map.of(
                                group,
                                entries.stream()
                                        .map(each ->
                                                new AlterConfigOp(each, AlterConfigOp.OpType.SET))
                                        .toList()))
                .all()
                .get();
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() ->
                        admin.describeConfigs(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .get(entries.getLast().name())
                                .value()
                                .equals(entries.getLast().value()));
        return this;
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        var all = new HashMap<>(client);
        all.putAll(more);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** The values count from 0, and the keys repeat. */
    void produce(int records, int keys) {
        try (var producer = producer(Map.of())) {
            IntStream.range(0, records)
                    .forEach(
                            i -> producer.send(new ProducerRecord<>(name, "k" + i % keys, "" + i)));
        }
    }

    KafkaShareConsumer<String, String> consumer(String... settings) {
        var all = new HashMap<>(client);
        all.putAll(
                Map.of(
                        "group.id",
                        name,
                        "share.acknowledgement.mode",
                        "explicit",
                        "fetch.max.wait.ms",
                        100));
        Stream.of(settings).forEach(each -> all.put(each.split("=")[0], each.split("=")[1]));
        var consumer =
                new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    /**
     * Passes records to the worker until the condition holds, and requires confirmed
     * acknowledgements.
     */
    static void work(
            KafkaShareConsumer<String, String> consumer,
            Consumer<ConsumerRecord<String, String>> worker,
            BooleanSupplier isDone) {
        await().pollInSameThread()
                .pollInterval(Duration.ofNanos(1))
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(worker);
                    assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
                    return isDone.getAsBoolean();
                });
    }

    /** Accepts at least that many records, and returns their values. */
    List<String> accept(int count) {
        List<String> values = new ArrayList<>();
        try (var consumer = consumer()) {
            work(
                    consumer,
                    record -> {
                        values.add(record.value());
                        consumer.acknowledge(record);
                    },
                    () -> values.size() >= count);
        }
        return values;
    }

    @Override
    public void close() {
        admin.close();
    }
}
