package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Schedules records of 100 bytes in POSTs of 1,000, and times their arrival at a {@code
 * read_committed} consumer. Each value starts with its time. The topic has one partition.
 */
public final class ScheduleLoad {

    private static final int VALUE_BYTES = 100;
    private static final int BATCH_RECORDS = 1_000;
    private static final long DAY_MS = 86_400_000;
    private static final Duration ARRIVE_WITHIN = Duration.ofMinutes(5);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final String bootstrap;
    private final String topic;

    private ScheduleLoad(LoadOptions options) {
        this.topic = options.text("topic");
        this.url = options.text("url") + "/topics/" + topic + "/records?mode=record";
        this.bootstrap = options.text("bootstrap");
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var options = new LoadOptions(args, "mode", "url", "bootstrap", "topic", "records");
        var load = new ScheduleLoad(options);
        int records = options.count("records", 100_000);
        switch (options.text("mode")) {
            case "steady" -> load.steady(records);
            case "burst" -> load.burst(records);
            case "fill" -> load.fill(records);
            default ->
                    throw new IllegalArgumentException(
                            "--mode is unknown: use steady, burst or fill");
        }
    }

    /** One record is due each millisecond. They are scheduled in random order. */
    private void steady(int records) throws IOException, InterruptedException {
        List<Integer> order = new ArrayList<>(IntStream.range(0, records).boxed().toList());
        Collections.shuffle(order, new Random(1));
        long firstMs = Clock.systemUTC().millis() + 5_000;
        post(records, i -> firstMs + order.get(i), true);
        long[] lateMs;
        try (var consumer = consumer(firstMs)) {
            lateMs = receive(consumer, records);
        }
        Arrays.sort(lateMs);
        System.out.printf(
                "min_ms=%d p50_ms=%d p99_ms=%d max_ms=%d%n",
                lateMs[0],
                lateMs[records / 2],
                lateMs[(int) (records * 0.99)],
                lateMs[records - 1]);
    }

    /** Posts the records directly, and then schedules as many for one moment. */
    private void burst(int records) throws IOException, InterruptedException {
        for (int round = 0; round < 5; round++) {
            long postedMs = post(records, _ -> 0, false);
            long dueMs = Clock.systemUTC().millis() + 4_000 + 4 * postedMs;
            post(records, _ -> dueMs, true);
            try (var consumer = consumer(dueMs)) {
                long deliveredMs = receive(consumer, records)[records - 1];
                System.out.printf(
                        "round=%d posted_per_s=%d delivered_per_s=%d%n",
                        round, records * 1_000L / postedMs, records * 1_000L / deliveredMs);
            }
        }
    }

    /** The records are due at random times of the next year, after tomorrow. */
    private void fill(int records) throws IOException, InterruptedException {
        var random = new Random(1);
        long firstMs = Clock.systemUTC().millis() + DAY_MS;
        System.out.println(
                "fill_ms=" + post(records, _ -> firstMs + random.nextLong(365 * DAY_MS), true));
    }

    /** Returns the time that the requests took, without that for building them. */
    private long post(int records, IntToLongFunction dueMs, boolean isScheduled)
            throws IOException, InterruptedException {
        long totalNs = 0;
        for (int from = 0; from < records; from += BATCH_RECORDS) {
            var body = new StringBuilder();
            for (int i = from; i < Math.min(records, from + BATCH_RECORDS); i++) {
                String time = Long.toString(dueMs.applyAsLong(i));
                body.append("{\"value\":\"")
                        .append(time)
                        .repeat(' ', VALUE_BYTES - time.length())
                        .append('"');
                body.append(isScheduled ? ",\"deliver_at\":" + time + "}\n" : "}\n");
            }
            var request =
                    HttpRequest.newBuilder(URI.create(url))
                            .header("Content-Type", "application/x-ndjson")
                            .POST(BodyPublishers.ofString(body.toString()))
                            .build();
            long startNs = System.nanoTime();
            var response = http.send(request, BodyHandlers.ofString());
            totalNs += System.nanoTime() - startNs;
            if (response.statusCode() != (isScheduled ? 202 : 200)) {
                throw new IOException(
                        "a POST returned " + response.statusCode() + ": " + response.body());
            }
        }
        return totalNs / 1_000_000;
    }

    /** A consumer at the end of the topic, which must be ready before the first record is due. */
    private KafkaConsumer<String, String> consumer(long firstMs) throws IOException {
        var consumer =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                bootstrap,
                                "isolation.level",
                                "read_committed",
                                "max.poll.records",
                                10_000),
                        new StringDeserializer(),
                        new StringDeserializer());
        var partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        consumer.seekToEnd(List.of(partition));
        consumer.position(partition);
        if (Clock.systemUTC().millis() >= firstMs) {
            consumer.close();
            throw new IOException(
                    "the records were due before all were scheduled: use fewer, or an idle machine");
        }
        return consumer;
    }

    /** How late each record was, in the order of arrival. */
    private static long[] receive(KafkaConsumer<String, String> consumer, int records)
            throws IOException {
        long[] lateMs = new long[records];
        long deadlineNs = System.nanoTime() + ARRIVE_WITHIN.toNanos();
        for (int count = 0; count < records; ) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("only " + count + " of " + records + " records have arrived");
            }
            var polled = consumer.poll(Duration.ofSeconds(1));
            long nowMs = Clock.systemUTC().millis();
            for (var record : polled) {
                lateMs[count++] = nowMs - Long.parseLong(record.value().strip());
            }
        }
        return lateMs;
    }
}
