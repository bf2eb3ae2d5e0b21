package io.taffrail.cli;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.setup.TopicDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code taffrail topic export}: prints topic definitions, without records, for {@code topic
 * import}. It uses Kafka's protocol, so that it also works against a Kafka cluster.
 */
@Command(
        name = "export",
        description =
                "Print topic definitions for `topic import`: partition counts,"
                        + " replication factors and settings, but no records.",
        mixinStandardHelpOptions = true)
final class TopicExportCommand implements Callable<Integer> {

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Parameters(
            paramLabel = "TOPIC",
            arity = "0..*",
            description = "The topics to export (default: all).")
    private List<String> topics = new ArrayList<>();

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            Map<String, Object> file =
                    Map.of(
                            "topics",
                            TopicDefinitions.read(
                                    admin,
                                    topics.isEmpty() ? TopicDefinitions.names(admin) : topics));
            if (output.isJson()) {
                Output.json(file);
            } else {
                Output.file(file);
            }
        }
        return 0;
    }
}
