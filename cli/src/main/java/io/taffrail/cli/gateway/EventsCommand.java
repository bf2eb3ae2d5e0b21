package io.taffrail.cli.gateway;

import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code taffrail cluster events}: the history of changes with author and time, oldest first. */
@Command(
        name = "events",
        description =
                "Show cluster events: elections, node starts and stops, and changes"
                        + " with their authors.",
        mixinStandardHelpOptions = true)
public final class EventsCommand implements Callable<Integer> {

    private static final long FOLLOW_EVERY_MS = 1_000;
    private static final int PAGE = 100;

    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            defaultValue = "20",
            description =
                    "The number of recent events to show, up to 1000 (default: ${DEFAULT-VALUE}).")
    private int count = 20;

    @Option(
            names = "--type",
            defaultValue = "",
            paramLabel = "TYPE[,TYPE]",
            description =
                    "Filter by category (election, isr, node, config, topic, group,"
                            + " admin, quorum) or by type, such as LEADER_CHANGED.")
    private String type = "";

    @Option(
            names = {"-q", "--query"},
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Only events whose subject, type or author contains this text.")
    private String query = "";

    @Option(names = "--follow", description = "Keep printing new events until interrupted.")
    private boolean follow;

    @Override
    public Integer call() throws InterruptedException {
        long lastIndex = -1;
        for (JsonNode event : page(count, Long.MAX_VALUE).reversed()) {
            print(event);
            lastIndex = index(event);
        }
        // The latch is never counted down: the wait ends with its timeout or an interrupt.
        var ended = new CountDownLatch(1);
        while (follow
                && !System.out.checkError()
                && !ended.await(FOLLOW_EVERY_MS, TimeUnit.MILLISECONDS)) {
            for (JsonNode event : after(lastIndex)) {
                print(event);
                lastIndex = index(event);
            }
        }
        return 0;
    }

    /** All events after the index, oldest first. */
    private List<JsonNode> after(long lastIndex) throws InterruptedException {
        List<JsonNode> events = new ArrayList<>();
        List<JsonNode> newer;
        do {
            newer =
                    page(PAGE, events.isEmpty() ? Long.MAX_VALUE : index(events.getLast())).stream()
                            .filter(event -> index(event) > lastIndex)
                            .toList();
            events.addAll(newer);
        } while (newer.size() == PAGE);
        return events.reversed();
    }

    /** The newest events before that index, newest first. */
    private List<JsonNode> page(int limit, long before) throws InterruptedException {
        List<JsonNode> events = new ArrayList<>();
        gateway.get(
                        "/ui/v1/events?limit=%d&type=%s&q=%s&before=%d"
                                .formatted(limit, encoded(type), encoded(query), before))
                .path("items")
                .forEach(events::add);
        return events;
    }

    private void print(JsonNode event) {
        String time = Instant.ofEpochMilli(event.path("timeMs").asLong(0)).toString();
        var line = new LinkedHashMap<String, @Nullable Object>();
        line.put("index", index(event));
        line.put("time", time);
        for (String name :
                List.of("type", "kind", "subject", "who", "why", "before", "after", "text")) {
            line.put(name, event.get(name));
        }
        output.print(
                line,
                "%-24s  %s, by %s"
                        .formatted(
                                time,
                                event.path("text").asString(""),
                                event.path("who").asString("-")));
    }

    private static long index(JsonNode event) {
        return Long.parseLong(event.path("index").asString("0"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
