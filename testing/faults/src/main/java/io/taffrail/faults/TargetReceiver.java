package io.taffrail.faults;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A webhook with a target for each key of the Kafka producers. Each target fails for a second now
 * and then, and their URLs keep changing.
 */
final class TargetReceiver {

    static final String NAME = "targets";

    /** More than the topic starts with. */
    private static final int PARTITIONS = 8;

    private static final Pattern KEY = Pattern.compile("key-[0-%d]-\\d+".formatted(PARTITIONS - 1));
    private static final long SECOND_NS = 1_000_000_000;

    /** A gateway keeps this many failures of each target, and as many successes. */
    private static final int ATTEMPTS_KEPT = 10;

    private final RecordedTopic topic;
    private final URI url;
    private final FailoverHttpClient http;
    private final Map<String, Integer> requestsWhileFilling = new ConcurrentHashMap<>();
    private volatile boolean isFilling;

    TargetReceiver(RecordedTopic topic, URI url, FailoverHttpClient http) {
        this.topic = topic;
        this.url = url;
        this.http = http;
    }

    static boolean hasTarget(String key) {
        return KEY.matcher(key).matches();
    }

    void start(WebhookReceiver server) {
        server.on(context(), this::handle);
        http.require(
                "PUT",
                path(),
                Map.of(
                        "targets",
                        true,
                        "configs",
                        Map.of(
                                "share.retry.backoff.ms",
                                250,
                                "share.retry.backoff.max.ms",
                                1_000)));
        for (int i = 0; i < PARTITIONS * KafkaWriter.KEYS; i++) {
            http.require("PUT", path() + "/targets/" + key(i), definition(i));
        }
    }

    /** A failed change does no harm, because every URL of a key is valid. */
    void changeUrls(Clients clients) {
        for (int i = 0; clients.proceedAfter(SECOND_NS / 2); i++) {
            var _ =
                    http.send(
                            "PUT",
                            path() + "/targets/" + key(i * 7),
                            FailoverHttpClient.json(definition(i * 7)),
                            "Content-Type",
                            "application/json");
        }
    }

    /** Gives every key that is in use as many failures and successes as its gateway keeps. */
    void fillAttempts(RecordedLoad load) {
        isFilling = true;
        load.fill(ATTEMPTS_KEPT * KafkaWriter.KEYS, 0);
        int keys = Math.min(topic.partitionCount(), PARTITIONS) * KafkaWriter.KEYS;
        FaultCluster.await(
                "the attempts of all targets",
                () ->
                        requestsWhileFilling.values().stream()
                                        .filter(requests -> requests >= 2 * ATTEMPTS_KEPT)
                                        .count()
                                >= keys);
        isFilling = false;
    }

    private boolean fails(String key) {
        return isFilling
                ? requestsWhileFilling.merge(key, 1, Integer::sum) <= ATTEMPTS_KEPT
                : Math.floorMod(System.nanoTime() / SECOND_NS + key.hashCode(), 10) == 0;
    }

    private static String key(int number) {
        return "key-%d-%d".formatted(number % PARTITIONS, number / PARTITIONS % KafkaWriter.KEYS);
    }

    private Map<String, String> definition(int number) {
        return Map.of("url", "%s%s%s?%d".formatted(url, context(), key(number), System.nanoTime()));
    }

    private String context() {
        return "/targets/" + topic.name() + "/";
    }

    /** The record is noted with the key of its URL, so that a wrong target differs from the log. */
    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String key = exchange.getRequestURI().getPath().substring(context().length());
            String body =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (fails(key)) {
                exchange.sendResponseHeaders(500, -1);
                return;
            }
            ReadRecord read = ReadRecord.of(NAME, FailoverHttpClient.parse(body));
            topic.history()
                    .add(
                            new ReadRecord(
                                    NAME,
                                    read.partition(),
                                    read.offset(),
                                    key,
                                    read.value(),
                                    read.atNs()));
            exchange.sendResponseHeaders(204, -1);
        }
    }

    String path() {
        return "/topics/%s/webhooks/%s".formatted(topic.name(), NAME);
    }

    String group() {
        return "webhook:%s:%s".formatted(topic.name(), NAME);
    }
}
