package io.taffrail.cli;

import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.InputFile;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * {@code taffrail topic import FILE}: creates and alters topics through a gateway to match the
 * file. The gateway validates the whole file first.
 */
@Command(
        name = "import",
        description =
                "Create topics, add partitions and change settings to match a file"
                        + " from `topic export`. Never deletes a topic.",
        mixinStandardHelpOptions = true)
final class TopicImportCommand implements Callable<Integer> {

    @Mixin private TargetCluster cluster = new TargetCluster();
    private final GatewayClient gateway = cluster.gateway();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "FILE", description = "The file to import, or - for standard input.")
    private String file = "";

    @Mixin private DryRunOptions planned = new DryRunOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        JsonNode done = gateway.send(planned, "PUT", "topic-definitions", content());
        if (output.isJson()) {
            Output.jsonLines(json(done));
            return 0;
        }
        List<List<String>> rows = rows(done);
        if (!rows.isEmpty()) {
            Output.table(List.of("TOPIC", "SETTING", "BEFORE", "AFTER"), rows);
        }
        for (JsonNode topic : done.path("data")) {
            if (topic.has("warning")) {
                System.out.println(
                        topic.path("topic_name").asString("")
                                + ": "
                                + topic.path("warning").asString(""));
            }
            if (topic.path("may_delete_records").asBoolean(false)) {
                System.out.println(
                        "the retention of %s is reduced: older records %s deleted"
                                .formatted(
                                        topic.path("topic_name").asString(""),
                                        planned.isDryRun() ? "would be" : "will be"));
            }
        }
        System.out.println(summary(done));
        return 0;
    }

    private byte[] content() {
        return InputFile.read(file, "Create one with `taffrail topic export > topics.json`.")
                .getBytes(StandardCharsets.UTF_8);
    }

    private String summary(JsonNode done) {
        return (planned.isDryRun()
                        ? "topics: %d to create, %d to change, %d unchanged"
                        : "topics: %d created, %d changed, %d unchanged")
                .formatted(
                        done.path("created_count").asInt(0),
                        done.path("changed_count").asInt(0),
                        done.path("unchanged_count").asInt(0));
    }

    private static List<List<String>> rows(JsonNode done) {
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode topic : done.path("data")) {
            boolean isNew = topic.path("is_new").asBoolean(false);
            for (JsonNode change : topic.path("changes")) {
                rows.add(
                        List.of(
                                topic.path("topic_name").asString(""),
                                change.path("name").asString(""),
                                isNew ? "-" : text(change.path("before")),
                                text(change.path("after"))));
            }
        }
        return rows;
    }

    private static String text(JsonNode value) {
        return value.isNull() ? "(default)" : value.asString("");
    }

    private List<Map<String, @Nullable Object>> json(JsonNode done) {
        List<Map<String, @Nullable Object>> lines = new ArrayList<>();
        for (JsonNode topic : done.path("data")) {
            var line = new LinkedHashMap<String, @Nullable Object>();
            line.put("topic", topic.path("topic_name"));
            line.put("created", topic.path("is_new"));
            line.put("changes", topic.path("changes"));
            line.put("may_delete_records", topic.path("may_delete_records"));
            if (topic.has("warning")) {
                line.put("warning", topic.path("warning"));
            }
            line.put("dry_run", planned.isDryRun());
            lines.add(planned.json(line));
        }
        return lines;
    }
}
