package io.taffrail.faults;

import io.taffrail.faults.RecoveryChecker.Alert;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;

/** Reads the cluster's own reports: alerts, consumer lag and queue backlogs. */
final class Monitor {

    static final String ALERTS_TOPIC = "alerts";

    private static final long PERIOD_NS = 500_000_000;
    private static final List<String> UNFINISHED =
            List.of("ready", "in_flight", "delayed", "blocked", "dead_lettering");

    private final List<Alert> alerts = new CopyOnWriteArrayList<>();

    void followAlerts(Endpoints endpoints, Clients clients) {
        try (var http = endpoints.http()) {
            String from = "earliest";
            while (clients.proceedAfter(PERIOD_NS)) {
                JsonNode page =
                        http.get(
                                "/topics/%s/records?limit=1000&from=%s"
                                        .formatted(
                                                ALERTS_TOPIC,
                                                URLEncoder.encode(from, StandardCharsets.UTF_8)));
                for (JsonNode record : page.path("records")) {
                    JsonNode alert = record.path("value");
                    alerts.add(
                            new Alert(
                                    alert.path("id").asString(),
                                    alert.path("type").asString(),
                                    alert.path("subject").asString(""),
                                    alert.path("status").asString().equals("firing")));
                }
                from = page.path("next").asString(from);
            }
        }
    }

    /** The events so far, oldest first. */
    List<Alert> alerts() {
        return List.copyOf(alerts);
    }

    static long lag(FailoverHttpClient http, String group) {
        return sum(
                http.get("/v3/clusters/local/consumer-groups/" + group + "/lags")
                        .findValues("lag"));
    }

    static long unfinishedJobs(FailoverHttpClient http, String topic, String group) {
        JsonNode queue = http.get("/topics/%s/queues/%s".formatted(topic, group));
        return sum(UNFINISHED.stream().map(queue::path).toList());
    }

    private static long sum(List<JsonNode> counts) {
        return !counts.isEmpty() && counts.stream().allMatch(JsonNode::isNumber)
                ? counts.stream().mapToLong(JsonNode::asLong).sum()
                : RecoveryChecker.UNKNOWN;
    }
}
