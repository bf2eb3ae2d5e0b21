package io.taffrail.cli;

import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.InputFile;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.setup.TopicDefinitions;
import io.taffrail.cli.setup.TopicImport;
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
        JsonNode done = gateway.send(planned, "PUT", TopicDefinitions.PATH, content());
        if (output.isJson()) {
            Output.jsonLines(json(done));
            return 0;
        }
        List<List<String>> rows = rows(done);
        if (!rows.isEmpty()) {
            Output.table(List.of("TOPIC", "SETTING", "BEFORE", "AFTER"), rows);
        }
        for (TopicImport topic : TopicImport.of(done)) {
            if (topic.warning() != null) {
                System.out.println(topic.name() + ": " + topic.warning());
            }
            if (topic.mayDeleteRecords()) {
                System.out.println(
                        "the retention of %s is reduced: older records %s deleted"
                                .formatted(
                                        topic.name(), planned.isDryRun() ? "would be" : "will be"));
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
        for (TopicImport topic : TopicImport.of(done)) {
            for (JsonNode change : topic.changes()) {
                rows.add(
                        List.of(
                                topic.name(),
                                change.path("name").asString(""),
                                topic.isNew() ? "-" : text(change.path("before")),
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
        for (TopicImport topic : TopicImport.of(done)) {
            var line = new LinkedHashMap<String, @Nullable Object>();
            line.put("topic", topic.name());
            line.put("created", topic.isNew());
            line.put("changes", topic.changes());
            line.put("may_delete_records", topic.mayDeleteRecords());
            if (topic.warning() != null) {
                line.put("warning", topic.warning());
            }
            line.put("dry_run", planned.isDryRun());
            lines.add(planned.json(line));
        }
        return lines;
    }
}
