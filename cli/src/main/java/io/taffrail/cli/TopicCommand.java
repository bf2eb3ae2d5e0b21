package io.taffrail.cli;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail topic create|list|delete}, and those that have a class of their own. */
@Command(
        name = "topic",
        description = "Create, list, describe, alter, purge, export, import and delete topics.",
        subcommands = {
            TopicDescribeCommand.class,
            TopicAlterCommand.class,
            TopicPurgeCommand.class,
            TopicExportCommand.class,
            TopicImportCommand.class
        })
final class TopicCommand {

    @Command(name = "create", description = "Create topics.", mixinStandardHelpOptions = true)
    int create(
            @Mixin Cluster on,
            @Mixin Output as,
            @Parameters(paramLabel = "TOPIC", arity = "1..*") List<String> topics,
            @Option(
                            names = {"-p", "--partitions"},
                            description = "The partition count (default: the cluster's default).")
                    Optional<Integer> partitions,
            @Option(
                            names = {"-r", "--replicas"},
                            description =
                                    "The replication factor (default: the cluster's default).")
                    Optional<Short> replicas,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "NAME=VALUE",
                            description = "A topic setting. Repeatable.")
                    Map<String, String> configs,
            @Option(
                            names = "--dry-run",
                            description = "Validate the request without creating the topics.")
                    boolean dryRun)
            throws ExecutionException, InterruptedException {
        try (Admin admin = on.admin()) {
            List<NewTopic> wanted =
                    topics.stream()
                            .map(name ->
                                    new NewTopic(name, partitions, replicas)
                                            .configs(configs == null ? Map.of() : configs))
                            .toList();
            var result = admin.createTopics(wanted, new CreateTopicsOptions().validateOnly(dryRun));
            for (String name : topics) {
                Objects.requireNonNull(result.values().get(name)).get();
                if (as.isJson()) {
                    Output.json(
                            System.out, Map.of("topic", name, dryRun ? "valid" : "created", true));
                } else {
                    System.out.println((dryRun ? "would create " : "created ") + name);
                }
            }
        }
        return 0;
    }

    @Command(name = "list", description = "List topics.", mixinStandardHelpOptions = true)
    int list(
            @Mixin Cluster on,
            @Mixin Output as,
            @Option(names = "--internal", description = "Include internal topics.")
                    boolean internal)
            throws ExecutionException, InterruptedException {
        try (Admin admin = on.admin()) {
            var names = new ArrayList<String>();
            admin.listTopics().listings().get().stream()
                    .filter(topic -> internal || !topic.isInternal())
                    .forEach(topic -> names.add(topic.name()));
            names.sort(String::compareTo);
            if (as.isJson()) {
                Output.jsonLines(
                        System.out, names.stream().map(name -> Map.of("topic", name)).toList());
            } else {
                names.forEach(System.out::println);
            }
        }
        return 0;
    }

    @Command(name = "delete", description = "Delete topics.", mixinStandardHelpOptions = true)
    int delete(
            @Mixin Cluster on,
            @Mixin Output as,
            @Parameters(paramLabel = "TOPIC", arity = "1..*") List<String> topics,
            @Option(
                            names = "--dry-run",
                            description = "Show what would be deleted without deleting it.")
                    boolean dryRun)
            throws ExecutionException, InterruptedException {
        try (Admin admin = on.admin()) {
            MissingTopic.describe(admin, topics);
            if (!dryRun) {
                admin.deleteTopics(topics).all().get();
            }
            for (String name : topics) {
                if (as.isJson()) {
                    Output.json(
                            System.out,
                            Map.of("topic", name, dryRun ? "would_delete" : "deleted", true));
                } else {
                    System.out.println((dryRun ? "would delete " : "deleted ") + name);
                }
            }
        }
        return 0;
    }
}
