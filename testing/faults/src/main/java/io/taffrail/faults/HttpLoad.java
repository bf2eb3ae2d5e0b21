package io.taffrail.faults;

import io.taffrail.faults.FailoverHttpClient.Response;
import io.taffrail.faults.TableChecker.Lookup;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * HTTP clients that rely on more than an append: two with idempotency keys, a sender of webhooks,
 * one with transactions, and two that update the same keys of a table with {@code If-Match}.
 */
final class HttpLoad {

    static final String ONCE = "once";
    static final String TRANSACTION = "transaction";

    private static final int KEYS = 6;
    private static final String SECRET = "secret-of-the-fault-run";

    private final Endpoints endpoints;
    private final String topic;
    private final String table;
    private final ClientHistory appends;
    private final ClientHistory updates;
    private final Clients clients;
    private final long periodNs;
    private final Queue<Lookup> lookups = new ConcurrentLinkedQueue<>();

    /** One round of a client. */
    private interface Step {
        Outcome run(FailoverHttpClient http, String client, long number);
    }

    HttpLoad(RecordedTopic topic, RecordedTopic table, Clients clients, long periodNs) {
        this.endpoints = topic.endpoints();
        this.topic = topic.name();
        this.table = table.name();
        this.appends = topic.history();
        this.updates = table.history();
        this.clients = clients;
        this.periodNs = periodNs;
    }

    void startKeyedWrites() {
        LongFunction<String> path =
                number ->
                        "/topics/%s/records?partition=%d"
                                .formatted(topic, number % RecordedLoad.PARTITIONS);
        start(
                ONCE,
                appends,
                (http, client, round) -> postOnce(http, client, round, path, "Idempotency-Key"));
        start("frame", appends, this::sendFrameOnce);
    }

    void startDeliveries() {
        String endpoint = "/topics/%s/inbound/sender".formatted(topic);
        String url;
        try (var http = endpoints.http()) {
            String path =
                    http.require(
                                    "PUT",
                                    endpoint,
                                    Map.of(
                                            "sender",
                                            "url",
                                            "id_from",
                                            "header:Delivery",
                                            "secret",
                                            SECRET))
                            .get("path")
                            .asString();
            url = path + "?access_token=" + SECRET;
        }
        start(
                "inbound",
                appends,
                (http, client, round) -> postOnce(http, client, round, _ -> url, "Delivery"));
    }

    void startTransactions() {
        start(TRANSACTION, appends, this::postTransaction);
    }

    void startUpdates() {
        start("update-1", updates, this::update);
        start("update-2", updates, this::update);
    }

    private void start(String client, ClientHistory history, Step step) {
        history.addAtomicClient(client);
        clients.start(
                client,
                () -> {
                    try (var http = endpoints.http()) {
                        long delayNs = periodNs;
                        for (long number = 0; clients.proceedAfter(delayNs); number++) {
                            Outcome outcome = step.run(http, client, number);
                            // At the same pace as its rival, a client could lose every race.
                            delayNs = outcome == Outcome.FAILED ? periodNs / 10 : periodNs;
                            // After a failure the client has already switched.
                            if (outcome != Outcome.UNKNOWN) {
                                http.switchGateway();
                            }
                        }
                    }
                });
    }

    /** Every fifth request repeats an earlier one, whose key may since have moved. */
    private static long numberOf(long round) {
        return round % 5 == 4 ? round / 10 * 5 : round;
    }

    /** An unanswered frame is repeated at the next gateway, and then as a POST. */
    private Outcome sendFrameOnce(FailoverHttpClient http, String client, long round) {
        long number = numberOf(round);
        String value = client + ":" + number;
        String records =
                "[{\"partition\":%d,\"value\":\"%s\"}]"
                        .formatted(number % RecordedLoad.PARTITIONS, value);
        String frame =
                "{\"type\":\"produce\",\"topic\":\"%s\",\"idempotency_key\":\"%s\",\"records\":%s}"
                        .formatted(topic, value, records);
        appends.begin(client, number);
        long startNs = System.nanoTime();
        Response response = http.sendFrame(frame);
        if (response.outcome() == Outcome.UNKNOWN) {
            response = http.sendFrame(frame);
        }
        if (response.outcome() == Outcome.UNKNOWN) {
            response =
                    http.sendUntilKnown(
                            "POST",
                            "/topics/%s/records?mode=record".formatted(topic),
                            records,
                            "Content-Type",
                            "application/json",
                            "Idempotency-Key",
                            value);
        }
        appends.add(response.operation(client, number, 0, startNs, false));
        return response.outcome();
    }

    private Outcome postOnce(
            FailoverHttpClient http,
            String client,
            long round,
            LongFunction<String> path,
            String idHeader) {
        long number = numberOf(round);
        String value = client + ":" + number;
        appends.begin(client, number);
        long startNs = System.nanoTime();
        Response response =
                http.sendUntilKnown(
                        "POST",
                        path.apply(number),
                        value,
                        "Content-Type",
                        "text/plain",
                        idHeader,
                        value);
        appends.add(response.operation(client, number, 0, startNs, false));
        return response.outcome();
    }

    /**
     * Writes the same value to every partition. The request has no idempotency key, so it is not
     * retried.
     */
    private Outcome postTransaction(FailoverHttpClient http, String client, long number) {
        String body =
                IntStream.range(0, AtomicChecker.PARTITIONS)
                        .mapToObj(partition ->
                                "{\"topic\":\"%s\",\"partition\":%d,\"value\":\"%s:%d\",\"value_format\":\"string\"}"
                                        .formatted(topic, partition, client, number))
                        .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        appends.begin(client, number);
        long startNs = System.nanoTime();
        Response response =
                http.send("POST", "/transactions", body, "Content-Type", "application/json");
        for (int i = 0; i < AtomicChecker.PARTITIONS; i++) {
            appends.add(response.operation(client, number, i, startNs, false));
        }
        return response.outcome();
    }

    /**
     * Reads a key and replaces that record. The key depends on the time, so that clients collide.
     */
    private Outcome update(FailoverHttpClient http, String client, long number) {
        long startNs = System.nanoTime();
        String key = "k" + Math.floorMod(startNs / (4 * periodNs), KEYS);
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

    List<Lookup> lookups() {
        return List.copyOf(lookups);
    }
}
