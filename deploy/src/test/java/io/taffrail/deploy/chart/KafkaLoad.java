package io.taffrail.deploy.chart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A Kafka client in its own process, because the pods' names need a hosts file. */
final class KafkaLoad {

    static final String TOPIC = "load";

    private KafkaLoad() {}

    /**
     * Prints each record that was acknowledged or consumed. Any failed write ends the process.
     *
     * @param arguments the client's properties file, and a prefix for records to produce until a
     *     byte arrives on standard input; without a prefix, it consumes the topic in a group
     */
    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        try (var reader = Files.newBufferedReader(Path.of(arguments[0]))) {
            settings.load(reader);
        }
        settings.put("bootstrap.servers", "t-bootstrap:9092");
        if (arguments.length == 1) {
            consume(settings);
            return;
        }
        settings.put("linger.ms", "100");
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; System.in.available() == 0; number++) {
                String value = arguments[1] + number;
                producer.send(new ProducerRecord<>(TOPIC, 0, null, value)).get();
                System.out.println(value);
            }
        }
    }

    private static void consume(Properties settings) {
        settings.putAll(Map.of("group.id", "check", "auto.offset.reset", "earliest"));
        var partition = new TopicPartition(TOPIC, 0);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            consumer.subscribe(List.of(TOPIC));
            while (consumer.assignment().isEmpty() || consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> System.out.println(record.value()));
            }
        }
    }
}
