package io.taffrail.cli.command;

import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A destructive request that can scan topics for a long time, and reports its progress. */
public final class ScanningRequest {
    private ScanningRequest() {}

    /**
     * As {@link GatewayClient#send(DryRunOptions, String, String, Object)}. A confirmed request
     * continues the scan of its dry run.
     *
     * @param effects what a dry run's response means
     */
    public static JsonNode post(
            GatewayClient gateway,
            DryRunOptions planned,
            String path,
            Map<String, @Nullable Object> body,
            Function<JsonNode, List<String>> effects)
            throws InterruptedException {
        String query = planned.query();
        var sent = new LinkedHashMap<>(body);
        if (planned.isInteractive()) {
            JsonNode plan = post(gateway, path + "?dry_run=true", body);
            planned.ask(effects.apply(plan));
            query = "plan_id=" + GatewayClient.encoded(plan.path("plan_id").asString(""));
            sent.put("scan_token", plan.path("scan_token"));
        }
        JsonNode result = post(gateway, path + (query.isEmpty() ? "" : "?" + query), sent);
        if (planned.isDryRun()) {
            effects.apply(result).forEach(line -> System.err.println(Output.printable(line)));
            planned.show(result.path("plan_id").asString(""));
        }
        return result;
    }

    private static JsonNode post(GatewayClient gateway, String path, Object body)
            throws InterruptedException {
        try (var status = new StatusLine();
                EventLines events = gateway.events(path, body)) {
            for (EventLines.Event event; (event = events.next()) != null; ) {
                JsonNode data = JsonMapper.shared().readTree(event.data());
                if (event.type().equals("result")) {
                    return data;
                }
                if (event.type().equals("error")) {
                    throw new CommandFailure(data.path("message").asString(""));
                }
                long total = data.path("total").asLong(0);
                status.show(
                        data.path("step").asString("")
                                + (total == 0
                                        ? ""
                                        : ": " + 100 * data.path("done").asLong(0) / total + " %"));
            }
        } catch (UncheckedIOException | JacksonException e) {
            // Reported below.
        }
        throw new CommandFailure(
                "The connection to %s ended before the result. Repeat the command."
                        .formatted(gateway.url()));
    }
}
