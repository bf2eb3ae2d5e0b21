package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the dashboard and {@code cluster health} of every gateway stay current, with a topic
 * and a lagging group that appear and then disappear.
 */
final class Views {

    /** Well below the smallest step of a clock, after which a frozen view would continue. */
    private static final Duration WITHIN = Duration.ofSeconds(45);

    private static final long POLL_NS = 500_000_000;
    private static final int TIMEOUT_MS = 5_000;

    /**
     * @param part a JSON pointer
     */
    private record View(Node gateway, String path, String part) {

        Optional<String> read() {
            return gateway.get(path, TIMEOUT_MS)
                    .map(body -> FailoverHttpClient.parse(body).requiredAt(part))
                    .map(JsonNode::toString);
        }
    }

    private final FaultContext context;
    private final String name;

    Views(FaultContext context) {
        this.context = context;
        // The health lists only five problems of groups, and sorts those of one kind by name.
        this.name = "appearing-" + Long.toHexString(context.random().nextLong());
    }

    /**
     * @param recordMs the time of the group's unread record, in the past of all nodes
     */
    void checkCreation(long recordMs) throws IOException, InterruptedException {
        context.cluster().topics().create(name, 1);
        try (var http = context.cluster().endpoints().http()) {
            // The group has processed the first of two records.
            http.require(
                    "POST",
                    "/transactions",
                    Map.of(
                            "records",
                                    Collections.nCopies(
                                            2,
                                            Map.of(
                                                    "topic",
                                                    name,
                                                    "value",
                                                    1,
                                                    "timestamp",
                                                    recordMs)),
                            "offsets",
                                    Map.of(
                                            name,
                                            List.of(
                                                    Map.of(
                                                            "topic",
                                                            name,
                                                            "partition",
                                                            0,
                                                            "offset",
                                                            0)))));
        }
        await("does not show the new", text -> text.contains(name));
    }

    void checkDeletion() throws IOException, InterruptedException {
        try (var http = context.cluster().endpoints().http()) {
            http.sendUntilKnown(
                    "DELETE",
                    "/v3/clusters/local/consumer-groups/" + name,
                    "",
                    "Accept",
                    "application/json");
        }
        context.cluster().topics().withLongTimeouts().deleteOwn(List.of(name));
        await("still shows the deleted", text -> !text.contains(name));
    }

    private void await(String otherwise, Predicate<String> expected) {
        List<View> outdated = new ArrayList<>();
        for (Node each : context.cluster().nodes("gateway")) {
            outdated.add(new View(each, "/ui/v1/topics?q=" + name, ""));
            outdated.add(new View(each, "/ui/v1/groups?q=" + name, ""));
            outdated.add(new View(each, "/ui/v1/overview", "/health"));
        }
        long deadlineNs = System.nanoTime() + WITHIN.toNanos();
        while (!outdated.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            Clients.sleep(POLL_NS);
            outdated.removeIf(each -> each.read().filter(expected).isPresent());
        }
        for (View each : outdated) {
            context.load()
                    .result()
                    .add(
                            Violation.OUTDATED_VIEW,
                            "%s of %s %s %s after %d s: %s"
                                    .formatted(
                                            each.path(),
                                            each.gateway().name(),
                                            otherwise,
                                            name,
                                            WITHIN.toSeconds(),
                                            each.read().orElse("no response")),
                            System.nanoTime());
        }
    }
}
