package io.taffrail.bench.webhooks;

import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Compares a webhook that has a target for each customer with one that has a single URL, before,
 * during and after an outage of 5 % of the targets.
 */
public final class TargetLoad {

    private static final long SECOND_NS = 1_000_000_000;
    private static final long PATIENCE_NS = 600 * SECOND_NS;
    private static final int BURST_RECORDS = 150_000;
    private static final int ROUNDS = 3;
    private static final String TARGETS = "targets";
    private static final String SINGLE = "single";
    private static final String PADDING = "x".repeat(60);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Random random = new Random(1);
    private final String url;
    private final int count;
    private final int steadyRate;
    private final Customers customers;
    private final KafkaProducer<String, String> producer;
    private final long[] sentToTargets;
    private final long[] sentToSingle;
    private long toHealthy;
    private long toBroken;

    private TargetLoad(LoadOptions options, KafkaProducer<String, String> producer)
            throws IOException {
        this.url = options.text("url");
        this.count = options.count("targets", 20_000);
        this.steadyRate = options.count("rate", 2_000);
        this.customers = new Customers(options.count("port", 28_180), count);
        this.producer = producer;
        this.sentToTargets = new long[count];
        this.sentToSingle = new long[count];
    }

    public static void main(String[] arguments) throws IOException {
        var options =
                new LoadOptions(
                        arguments,
                        "url",
                        "bootstrap",
                        "port",
                        "targets",
                        "partitions",
                        "rate",
                        "outage");
        var text = new StringSerializer();
        try (var producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", options.text("bootstrap")), text, text)) {
            new TargetLoad(options, producer)
                    .run(options.count("partitions", 6), options.count("outage", 600));
        }
    }

    private void run(int partitions, int outageS) throws IOException {
        System.out.println("| Measure | Result |\n|---|---:|");
        prepare(partitions);
        for (int i = 0; i < ROUNDS; i++) {
            burst(SINGLE);
            burst(TARGETS);
        }
        compare("all healthy");
        report("p99 with one URL", steady(SINGLE, 20));
        report("p99 with targets, all healthy", steady(TARGETS, 20));

        long outageEndNs = System.nanoTime() + outageS * SECOND_NS;
        customers.setOutage(true);
        Histogram during = steady(TARGETS, Math.max(1, outageS / 20));
        report("p99 in the first twentieth of the outage", during);
        compare("5 % broken");
        during.add(
                steady(
                        TARGETS,
                        Math.max(1, (int) ((outageEndNs - System.nanoTime()) / SECOND_NS))));
        report("p99 in the whole outage", during);

        customers.setOutage(false);
        long backlog = toBroken - customers.ofBroken.get();
        long startNs = System.nanoTime();
        // All at once is the worst case. Their own retries would be spread over minutes.
        Thread.startVirtualThread(() ->
                forEach(
                        IntStream.range(0, count).filter(Customers::isBroken),
                        each -> call("POST", target(each) + "/resume", "")));
        var recovery = new Histogram(3);
        while (toBroken - customers.ofBroken.get() > steadyRate / 20) {
            recovery.add(steady(TARGETS, 1));
            require(
                    System.nanoTime() - startNs < PATIENCE_NS,
                    "the broken targets do not catch up");
        }
        await(() -> customers.ofBroken.get() == toBroken);
        row(
                "Catching up with %d records".formatted(backlog),
                "%.0f s".formatted(secondsSince(startNs)));
        report("p99 of the others meanwhile", recovery);
        row("Repeated records", Long.toString(customers.repeated.get()));
        require(
                customers.wrong.get() == 0,
                customers.wrong + " records were out of order or of another key");
    }

    private void prepare(int partitions) {
        for (String topic : List.of(TARGETS, SINGLE)) {
            call(
                    "POST",
                    "/v3/clusters/local/topics",
                    "{\"topic_name\":\"%s\",\"partitions_count\":%d}".formatted(topic, partitions));
        }
        call(
                "PUT",
                "/topics/single/webhooks/w",
                "{\"url\":\"%s\"}".formatted(customers.singleUrl()));
        call("PUT", "/topics/targets/webhooks/w", "{\"targets\":true}");
        long startNs = System.nanoTime();
        forEach(
                IntStream.range(0, count),
                each ->
                        call(
                                "PUT",
                                target(each),
                                "{\"url\":\"%s\"}".formatted(customers.url(each))));
        row("Creating %d targets".formatted(count), "%.0f s".formatted(secondsSince(startNs)));
    }

    private static String target(int customer) {
        return "/topics/targets/webhooks/w/targets/c" + customer;
    }

    private static void forEach(IntStream customers, IntConsumer action) {
        var _ =
                customers
                        .boxed()
                        .gather(
                                Gatherers.mapConcurrent(
                                        16,
                                        each -> {
                                            action.accept(each);
                                            return each;
                                        }))
                        .toList();
    }

    /** Reports the median of alternating rounds. */
    private void compare(String condition) {
        List<Double> single = new ArrayList<>();
        List<Double> targets = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            single.add(burst(SINGLE));
            targets.add(burst(TARGETS));
        }
        double ofSingle = single.stream().sorted().toList().get(ROUNDS / 2);
        double ofTargets = targets.stream().sorted().toList().get(ROUNDS / 2);
        row(
                "Records/s with one URL, and with targets, " + condition,
                "%.0f, %.0f (%.2f×)".formatted(ofSingle, ofTargets, ofTargets / ofSingle));
    }

    /** Returns how many records per second arrived until the healthy customers had all. */
    private double burst(String topic) {
        long before = received();
        long startNs = System.nanoTime();
        for (int i = 0; i < BURST_RECORDS; i++) {
            send(topic);
        }
        await(() -> customers.ofHealthy.get() == toHealthy);
        return (double) (received() - before) / secondsSince(startNs);
    }

    private long received() {
        return customers.ofHealthy.get() + customers.ofBroken.get();
    }

    private Histogram steady(String topic, int seconds) {
        customers.latencies.reset();
        long startNs = System.nanoTime();
        for (long i = 0; i < (long) seconds * steadyRate; i++) {
            LockSupport.parkNanos(startNs + i * SECOND_NS / steadyRate - System.nanoTime());
            send(topic);
        }
        await(() -> customers.ofHealthy.get() == toHealthy);
        var all = new Histogram(3);
        all.add(customers.latencies.getIntervalHistogram());
        return all;
    }

    private void send(String topic) {
        int customer = random.nextInt(count);
        long sequence = (topic.equals(SINGLE) ? sentToSingle : sentToTargets)[customer]++;
        if (Customers.isBroken(customer)) {
            toBroken++;
        } else {
            toHealthy++;
        }
        String value =
                "{\"n\":"
                        + sequence
                        + ",\"sent\":"
                        + System.nanoTime()
                        + ",\"text\":\""
                        + PADDING
                        + "\"}";
        var _ = producer.send(new ProducerRecord<>(topic, "c" + customer, value));
    }

    private void await(BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            require(customers.wrong.get() == 0, "a record was out of order or of another key");
            require(System.nanoTime() - startNs < PATIENCE_NS, "records are missing");
            LockSupport.parkNanos(SECOND_NS / 500);
        }
    }

    private void call(String method, String path, String body) {
        HttpResponse<String> response =
                http.sendAsync(
                                HttpRequest.newBuilder(URI.create(url + path))
                                        .header("Content-Type", "application/json")
                                        .method(method, BodyPublishers.ofString(body))
                                        .build(),
                                BodyHandlers.ofString())
                        .join();
        require(response.statusCode() / 100 == 2, method + " " + path + ": " + response.body());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }

    private static double secondsSince(long startNs) {
        return (double) (System.nanoTime() - startNs) / SECOND_NS;
    }

    private static void report(String name, Histogram micros) {
        row(name, "%.1f ms".formatted((double) micros.getValueAtPercentile(99) / 1_000));
    }

    private static void row(String name, String result) {
        System.out.printf("| %s | %s |%n", name, result);
    }
}
