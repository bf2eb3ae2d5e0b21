package io.taffrail.bench.outage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Java and librdkafka clients, with their defaults and with the timeouts that the manual suggests.
 */
record KafkaUsers(String bootstrap, Pauses pauses) {

    private static final Pattern PARTITION =
            Pattern.compile("^(?:% Message delivered to partition )?(\\d+)");

    /** kcat reads its input in blocks of 1 kB. */
    private static final byte[] LINE =
            ("x".repeat(1_023) + "\n").getBytes(StandardCharsets.US_ASCII);

    void start() throws IOException {
        java("java", Map.of());
        java(
                "java-tuned",
                Map.of("request.timeout.ms", "3000", "socket.connection.setup.timeout.ms", "3000"));
        librdkafka("librdkafka", "");
        librdkafka(
                "librdkafka-tuned",
                " -X socket.timeout.ms=3000 -X socket.connection.setup.timeout.ms=3000 -X topic.metadata.refresh.interval.ms=3000");
    }

    private void java(String name, Map<String, String> tuning) {
        Map<String, Object> settings = new HashMap<>(tuning);
        settings.put("bootstrap.servers", bootstrap);
        String writer = name + "-producer";
        var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        pauses.repeat(
                writer,
                OutageLoad.PARTITIONS,
                () -> {
                    for (int partition = 0; partition < OutageLoad.PARTITIONS; partition++) {
                        var _ =
                                producer.send(
                                        new ProducerRecord<>(
                                                OutageLoad.KAFKA_TOPIC, partition, "", ""),
                                        (stored, failure) -> {
                                            if (failure == null) {
                                                pauses.advance(writer, stored.partition());
                                            } else {
                                                pauses.fail(writer, failure.toString());
                                            }
                                        });
                    }
                });

        String reader = name + "-consumer";
        settings.put("group.id", reader);
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(OutageLoad.KAFKA_TOPIC));
        pauses.repeat(
                reader,
                OutageLoad.PARTITIONS,
                () ->
                        consumer.poll(Duration.ofSeconds(1))
                                .partitions()
                                .forEach(each -> pauses.advance(reader, each.partition())));
    }

    private void librdkafka(String name, String tuning) throws IOException {
        for (int partition = 0; partition < OutageLoad.PARTITIONS; partition++) {
            OutputStream input =
                    kcat(
                                    name + "-producer",
                                    "-P -vv -t "
                                            + OutageLoad.KAFKA_TOPIC
                                            + " -p "
                                            + partition
                                            + tuning)
                            .getOutputStream();
            pauses.repeat(
                    name + "-producer",
                    OutageLoad.PARTITIONS,
                    () -> {
                        input.write(LINE);
                        input.flush();
                    });
        }
        kcat(name + "-consumer", "-u -f %p\\n -G " + name + tuning + " " + OutageLoad.KAFKA_TOPIC);
    }

    private Process kcat(String name, String options) throws IOException {
        Process process =
                new ProcessBuilder(("kcat -E -b " + bootstrap + " " + options).split(" "))
                        .redirectErrorStream(true)
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        pauses.repeat(
                name,
                OutageLoad.PARTITIONS,
                () ->
                        process.inputReader()
                                .lines()
                                .forEach(line -> {
                                    var found = PARTITION.matcher(line);
                                    if (found.find()) {
                                        pauses.advance(name, Integer.parseInt(found.group(1)));
                                    } else if (line.contains("Delivery failed")) {
                                        pauses.fail(name, line);
                                    }
                                }));
        return process;
    }
}
