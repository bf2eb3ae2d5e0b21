package io.taffrail.cli.cluster;

import io.taffrail.cli.cluster.LocalNodeProcess.State;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.gateway.EventsCommand;
import io.taffrail.cli.gateway.FinalizeUpgradeCommand;
import io.taffrail.cli.gateway.HealthCommand;
import io.taffrail.cli.gateway.InfoCommand;
import io.taffrail.cli.gateway.InviteCommand;
import io.taffrail.cli.gateway.ModeCommand;
import io.taffrail.cli.gateway.RebalanceCommand;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code taffrail cluster up|status|kill|stop|start|pause|resume|restart|down} manage a cluster on
 * this machine; {@code info|health|events} query any cluster.
 */
@Command(
        name = "cluster",
        description =
                "Inspect, rebalance and upgrade any cluster, or run a"
                        + " multi-process cluster on this machine.",
        subcommands = {
            InfoCommand.class,
            HealthCommand.class,
            EventsCommand.class,
            RebalanceCommand.class,
            InviteCommand.class,
            ModeCommand.class,
            FinalizeUpgradeCommand.class
        })
public final class ClusterCommand {

    @Spec private CommandSpec spec = CommandSpec.create();

    /** The option for the cluster's directory, mixed into every subcommand. */
    static final class DataOption {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = "data/cluster",
                description =
                        "The cluster's directory for data and logs (default: ${DEFAULT-VALUE}).")
        Path directory = Path.of("data/cluster");
    }

    @Command(
            name = "up",
            description = "Start all nodes that are not running, and wait until they are ready.",
            mixinStandardHelpOptions = true)
    int up(
            @Mixin DataOption in,
            @Mixin Output output,
            @Option(
                            names = "--controllers",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "The number of controllers (default: 3).")
                    int controllers,
            @Option(
                            names = "--brokers",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "The number of brokers (default: 3).")
                    int brokers,
            @Option(
                            names = "--gateways",
                            paramLabel = "N",
                            defaultValue = "2",
                            description = "The number of gateways (default: 2).")
                    int gateways,
            @Option(
                            names = "--kafka-port",
                            paramLabel = "PORT",
                            defaultValue = "9092",
                            description =
                                    "The first broker's Kafka port (default: ${DEFAULT-VALUE}). Each additional"
                                            + " broker, and then each gateway, adds 2.")
                    int kafkaPort,
            @Option(
                            names = "--http-port",
                            paramLabel = "PORT",
                            defaultValue = "8080",
                            description =
                                    "The first gateway's HTTP port (default: ${DEFAULT-VALUE}). Each additional gateway adds 1.")
                    int httpPort,
            @Option(
                            names = "--port-base",
                            paramLabel = "PORT",
                            defaultValue = "19090",
                            description =
                                    "The start of the port range for internal listeners (default: ${DEFAULT-VALUE}).")
                    int portBase,
            @Option(
                            names = "--set",
                            paramLabel = "NAME=VALUE",
                            description =
                                    "A taffrail.storage.* setting. The cluster keeps it, and each broker reads it when it next starts.")
                    @Nullable Map<String, String> storage)
            throws IOException, InterruptedException {
        if (storage != null) {
            StorageFile.update(in.directory, storage, System.getenv());
        }
        var wanted =
                new LocalClusterLayout(
                        controllers, brokers, gateways, kafkaPort, httpPort, portBase);
        LocalCluster cluster = LocalCluster.openOrCreate(in.directory, wanted);
        Properties actual = cluster.layout().toProperties();
        wanted.toProperties()
                .forEach((name, value) -> {
                    if (Objects.requireNonNull(spec.subcommands().get("up"))
                                    .getParseResult()
                                    .hasMatchedOption("--" + name)
                            && !value.equals(actual.get(name))) {
                        throw new CommandFailure(
                                "The cluster in %s was created with --%s %s, which cannot be changed to %s. Omit the option, or use another --data directory."
                                        .formatted(in.directory, name, actual.get(name), value));
                    }
                });
        cluster.start(cluster.nodes(), output.isJson() ? System.err::println : System.out::println);
        String http = "http://127.0.0.1:" + cluster.layout().httpPort();
        String servers = cluster.layout().bootstrapServers();
        String data = in.directory.toAbsolutePath().normalize().toString();
        output.print(
                Map.of("http", http, "brokers", servers, "data", data),
                "the cluster is up: %s for REST, WebSocket and the dashboard; Kafka clients at %s; data in %s"
                        .formatted(http, servers, data));
        return 0;
    }

    @Command(
            name = "status",
            description =
                    "Show the state of each node. Exits with status 1 if a node is not running.",
            mixinStandardHelpOptions = true)
    int status(@Mixin DataOption in, @Mixin Output output) throws IOException {
        LocalCluster cluster = LocalCluster.open(in.directory);
        List<List<String>> rows = new ArrayList<>();
        List<Map<String, Object>> lines = new ArrayList<>();
        boolean isAllRunning = true;
        for (LocalNodeProcess each : cluster.nodes()) {
            State state = each.state();
            isAllRunning &= state == State.RUNNING;
            lines.add(line(each, state));
            rows.add(
                    List.of(
                            each.node().name(),
                            state.name().toLowerCase(Locale.ROOT)
                                    + (each.isActiveController() ? " (active)" : ""),
                            each.handle().map(handle -> Long.toString(handle.pid())).orElse("-"),
                            each.node().address(),
                            each.residentMb() + " MB"));
        }
        if (output.isJson()) {
            Output.jsonLines(lines);
        } else {
            Output.table(List.of("NODE", "STATE", "PID", "ADDRESS", "MEMORY"), rows);
        }
        return isAllRunning ? 0 : 1;
    }

    private static Map<String, Object> line(LocalNodeProcess node, State state) throws IOException {
        var line = new LinkedHashMap<String, Object>();
        line.put("node", node.node().name());
        line.put("state", state.name().toLowerCase(Locale.ROOT));
        line.put("active", node.isActiveController());
        node.handle().ifPresent(handle -> line.put("pid", handle.pid()));
        line.put("address", node.node().address());
        line.put("memory_mb", node.residentMb());
        return line;
    }

    @Command(name = "kill", description = "Kill nodes (SIGKILL).", mixinStandardHelpOptions = true)
    int kill(
            @Mixin DataOption in,
            @Mixin DryRunOptions planned,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "NODE",
                            description = "Node names, such as broker-2.")
                    List<String> names)
            throws IOException, InterruptedException {
        return confirm(in, planned, "kill", names) ? signal(in, names, "KILL") : 0;
    }

    @Command(
            name = "pause",
            description = "Pause nodes (SIGSTOP) to simulate a frozen machine.",
            mixinStandardHelpOptions = true)
    int pause(
            @Mixin DataOption in,
            @Mixin DryRunOptions planned,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "NODE",
                            description = "Node names, such as broker-2.")
                    List<String> names)
            throws IOException, InterruptedException {
        return confirm(in, planned, "pause", names) ? signal(in, names, "STOP") : 0;
    }

    @Command(
            name = "resume",
            description = "Resume paused nodes (SIGCONT).",
            mixinStandardHelpOptions = true)
    int resume(
            @Mixin DataOption in,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "NODE",
                            description = "Node names, such as broker-2.")
                    List<String> names)
            throws IOException, InterruptedException {
        return signal(in, names, "CONT");
    }

    /**
     * Checks all names before any node is signalled.
     *
     * @param names null for all nodes
     * @return whether to apply the action
     */
    private static boolean confirm(
            DataOption in, DryRunOptions planned, String action, @Nullable List<String> names)
            throws IOException {
        LocalCluster cluster = LocalCluster.open(in.directory);
        List<LocalNodeProcess> nodes =
                names == null ? cluster.nodes() : names.stream().map(cluster::node).toList();
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        for (LocalNodeProcess each : nodes) {
            Long pid = each.handle().map(ProcessHandle::pid).orElse(null);
            if (pid == null && List.of("kill", "pause").contains(action)) {
                throw new CommandFailure(each.node().name() + " is not running");
            }
            targets.add(Plan.target("node", each.node().name(), "pid", pid));
        }
        boolean isApplied = planned.confirm(new Plan(action + "_nodes", targets));
        if (!isApplied) {
            nodes.forEach(each -> System.out.println("would " + action + " " + each.node().name()));
        }
        return isApplied;
    }

    private static int signal(DataOption in, List<String> names, String signal)
            throws IOException, InterruptedException {
        LocalCluster cluster = LocalCluster.open(in.directory);
        for (String name : names) {
            cluster.node(name).signal(signal);
        }
        if (signal.equals("KILL")) {
            names.stream().map(cluster::node).forEach(LocalCluster::awaitKilled);
        }
        return 0;
    }

    @Command(
            name = "stop",
            description = "Shut down nodes gracefully (SIGTERM), and wait until they exit.",
            mixinStandardHelpOptions = true)
    int stop(
            @Mixin DataOption in,
            @Mixin DryRunOptions planned,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "NODE",
                            description = "Node names, such as broker-2.")
                    List<String> names)
            throws IOException, InterruptedException {
        if (confirm(in, planned, "stop", names)) {
            LocalCluster cluster = LocalCluster.open(in.directory);
            for (String name : names) {
                cluster.node(name).stop();
            }
        }
        return 0;
    }

    @Command(
            name = "start",
            description = "Start nodes, and wait until they are ready.",
            mixinStandardHelpOptions = true)
    int start(
            @Mixin DataOption in,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "NODE",
                            description = "Node names, such as broker-2.")
                    List<String> names)
            throws IOException, InterruptedException {
        LocalCluster cluster = LocalCluster.open(in.directory);
        cluster.start(names.stream().map(cluster::node).toList(), System.out::println);
        return 0;
    }

    @Command(
            name = "restart",
            description = "Perform a rolling restart of all nodes.",
            mixinStandardHelpOptions = true)
    int restart(@Mixin DataOption in, @Mixin DryRunOptions planned)
            throws IOException, InterruptedException {
        if (confirm(in, planned, "restart", null)) {
            LocalCluster.open(in.directory).restart(System.out::println);
        }
        return 0;
    }

    @Command(
            name = "down",
            description = "Stop all nodes and keep their data.",
            mixinStandardHelpOptions = true)
    int down(@Mixin DataOption in, @Mixin DryRunOptions planned)
            throws IOException, InterruptedException {
        if (confirm(in, planned, "stop", null)) {
            LocalCluster.open(in.directory).stop();
        }
        return 0;
    }
}
