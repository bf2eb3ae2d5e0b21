package io.taffrail.bench.faults;

import io.taffrail.bench.faults.GatewayClient.Response;
import io.taffrail.bench.faults.Operation.Outcome;
import io.taffrail.bench.faults.TableChecker.Lookup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * HTTP clients that rely on more than an append: one with idempotency keys, one with transactions,
 * and two that update the same keys of a table with {@code If-Match}. They have topics of their
 * own, because transaction markers leave gaps between offsets.
 */
final class HttpLoad {

    static final String ONCE = "once";
    static final String TRANSACTION = "transaction";

    /** One for each broker, so that a fault of any broker affects a leader. */
    static final int PARTITIONS = 3;

    private static final int KEYS = 6;
    private static final long PERIOD_NS = 50_000_000;
    private static final long RECOVER_WITHIN_MS = 130_000;

    private final List<String> gateways;
    private final String bootstrap;
    private final String topic;
    private final String table;
    private final History appends = new History();
    private final History updates = new History();
    private final Queue<Lookup> lookups = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;
    private volatile boolean isAbandoned;

    /** One round of a client. */
    private interface Step {
        Outcome run(GatewayClient http, String client, long number);
    }

    HttpLoad(String bootstrap, List<String> gateways, String prefix) {
        this.bootstrap = bootstrap;
        this.gateways = gateways;
        this.topic = prefix + "-atomic";
        this.table = prefix + "-table";
    }

    void createTopics(Topics topics) throws IOException, InterruptedException {
        topics.create(topic, PARTITIONS, Map.of());
        // The checker needs every version of a key.
        topics.create(
                table,
                PARTITIONS,
                Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "86400000"));
        topics.awaitInSync(topic);
        topics.awaitInSync(table);
    }

    void deleteTopics(Topics topics) throws IOException, InterruptedException {
        topics.delete(topic);
        topics.delete(table);
    }

    void start() {
        start(ONCE, this::postOnce);
        start(TRANSACTION, this::postTransaction);
        start("update-1", this::update);
        start("update-2", this::update);
    }

    /** A client ends only after a success, which shows that the cluster serves it again. */
    private void start(String client, Step step) {
        Runnable rounds =
                () -> {
                    try (var http = new GatewayClient(gateways)) {
                        for (long number = 0; !isAbandoned; number++) {
                            Outcome outcome = step.run(http, client, number);
                            if (outcome == Outcome.OK && isStopped) {
                                return;
                            }
                            // After a failure the client has switched already.
                            if (outcome != Outcome.UNKNOWN) {
                                http.switchGateway();
                            }
                            LockSupport.parkNanos(PERIOD_NS);
                        }
                    }
                };
        threads.add(Thread.ofPlatform().name(client).daemon().start(rounds));
    }

    /** Every fifth request repeats an earlier one, whose key may since have moved. */
    private Outcome postOnce(GatewayClient http, String client, long round) {
        long number = round % 5 == 4 ? round / 10 * 5 : round;
        String value = client + ":" + number;
        appends.begin(client, number);
        long startNs = System.nanoTime();
        Response response =
                http.sendUntilKnown(
                        "POST",
                        "/topics/%s/records?partition=%d".formatted(topic, number % PARTITIONS),
                        value,
                        "Content-Type",
                        "text/plain",
                        "Idempotency-Key",
                        value);
        appends.add(response.operation(client, number, 0, startNs, false));
        return response.outcome();
    }

    /** The same value for every partition. It is not retried, since it has no key. */
    private Outcome postTransaction(GatewayClient http, String client, long number) {
        String body =
                IntStream.range(0, PARTITIONS)
                        .mapToObj(partition ->
                                "{\"topic\":\"%s\",\"partition\":%d,\"value\":\"%s:%d\",\"value_format\":\"string\"}"
                                        .formatted(topic, partition, client, number))
                        .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        appends.begin(client, number);
        long startNs = System.nanoTime();
        Response response =
                http.send("POST", "/transactions", body, "Content-Type", "application/json");
        for (int i = 0; i < PARTITIONS; i++) {
            appends.add(response.operation(client, number, i, startNs, false));
        }
        return response.outcome();
    }

    /**
     * Reads a key, and replaces what it has read. The time picks the key, so that clients collide.
     */
    private Outcome update(GatewayClient http, String client, long number) {
        long startNs = System.nanoTime();
        String key = "k" + Math.floorMod(startNs / (4 * PERIOD_NS), KEYS);
        String path = "/topics/%s/table/%s".formatted(table, key);
        Response read = http.send("GET", path, "", "Accept", "application/json");
        boolean isAbsent = read.status() == 404;
        if (read.outcome() != Outcome.OK && !isAbsent) {
            return Outcome.UNKNOWN;
        }
        String value = client + ":" + number;
        lookups.add(new Lookup(key, startNs, read.number("offset", 0), value));
        updates.begin(client, number);
        Response written =
                http.send(
                        "PUT",
                        path,
                        value,
                        isAbsent ? "If-None-Match" : "If-Match",
                        isAbsent ? "*" : read.etag());
        updates.add(written.operation(client, number, 0, startNs, false));
        return written.outcome();
    }

    /** Ends the clients, reads their topics, and adds every violation to the result. */
    void stopAndCheck(CheckResult result) throws InterruptedException {
        isStopped = true;
        for (Thread each : threads) {
            each.join(RECOVER_WITHIN_MS);
            if (each.isAlive()) {
                throw new IllegalStateException(
                        "no request of client " + each.getName() + " succeeds");
            }
        }
        new KafkaReader(bootstrap, topic, PARTITIONS, appends).readAll();
        new KafkaReader(bootstrap, table, PARTITIONS, updates).readAll();
        AtomicChecker.check(appends, result);
        AtomicChecker.check(updates, result);
        TableChecker.check(updates, List.copyOf(lookups), result);
    }

    void abandon() {
        isAbandoned = true;
    }

    void writeHistories(Path directory) throws IOException {
        appends.write(directory.resolve(topic + ".history"));
        updates.write(directory.resolve(table + ".history"));
    }

    /** The number of records of each client, by outcome. */
    Map<String, Map<Outcome, Long>> outcomes() {
        return Stream.concat(appends.operations().stream(), updates.operations().stream())
                .collect(
                        Collectors.groupingBy(
                                Operation::client,
                                TreeMap::new,
                                Collectors.groupingBy(Operation::outcome, Collectors.counting())));
    }
}
