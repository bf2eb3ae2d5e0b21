package io.taffrail.systemtest.transactions;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** kafka-clients with transactions, controlled by input lines; see TransactionalClient. */
final class JavaTransactionProgram {

    private final String servers;
    private final KafkaProducer<String, String> producer;

    private JavaTransactionProgram(String servers, String transactionalId) {
        this.servers = servers;
        this.producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", servers, "transactional.id", transactionalId),
                        new StringSerializer(),
                        new StringSerializer());
        producer.initTransactions();
    }

    public static void main(String[] arguments) throws Exception {
        var program = new JavaTransactionProgram(arguments[0], arguments[1]);
        System.out.println("ready");
        try (var lines = new BufferedReader(new InputStreamReader(System.in))) {
            String line = lines.readLine();
            while (line != null) {
                System.out.println(program.run(line.split(" ")));
                line = lines.readLine();
            }
        }
    }

    private String run(String[] words) throws Exception {
        return switch (words[0]) {
            case "begin" -> begin(words[1], words[2]);
            case "commit" -> commit();
            case "abort" -> {
                producer.abortTransaction();
                yield "aborted";
            }
            case "copy" -> copy(words[1], words[2], words[3], Integer.parseInt(words[4]));
            default -> throw new IllegalArgumentException(words[0]);
        };
    }

    private String begin(String topic, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value)).get();
        return "open";
    }

    private String commit() {
        try {
            producer.commitTransaction();
            return "committed";
        } catch (ProducerFencedException | InvalidProducerEpochException e) {
            return "fenced";
        }
    }

    private String copy(String source, String group, String target, int count) {
        var settings =
                Map.<String, Object>of(
                        "bootstrap.servers",
                        servers,
                        "group.id",
                        group,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed");
        var partition = new TopicPartition(source, 0);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            producer.beginTransaction();
            int copied = 0;
            while (copied < count) {
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1))) {
                    producer.send(new ProducerRecord<>(target, each.value()));
                    copied++;
                }
            }
            producer.sendOffsetsToTransaction(
                    Map.of(partition, new OffsetAndMetadata(consumer.position(partition))),
                    consumer.groupMetadata());
            producer.commitTransaction();
        }
        return "copied";
    }
}
