package io.taffrail.cli.cluster;

import io.taffrail.cli.cluster.Layout.Role;
import io.taffrail.cli.cluster.NodeProcess.State;
import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The nodes of one directory, and the operations on several of them. */
final class LocalCluster {

    private static final String LAYOUT = "cluster.properties";
    private static final long LOOK_NS = 100_000_000;
    private static final int READY_WITHIN_S = 120;

    private final Layout layout;
    private final List<NodeProcess> nodes;

    private LocalCluster(Layout layout, Path directory) {
        this.layout = layout;
        Path absolute = directory.toAbsolutePath().normalize();
        String javaOptions = layout.javaOptions(Runtime.getRuntime().availableProcessors());
        this.nodes =
                layout.nodes(absolute).stream()
                        .map(node -> new NodeProcess(node, absolute, javaOptions))
                        .toList();
    }

    /** The existing cluster of the directory, or a new one with this layout. */
    static LocalCluster openOrCreate(Path directory, Layout wanted) throws IOException {
        Path file = directory.resolve(LAYOUT);
        if (Files.exists(file)) {
            return open(directory);
        }
        Files.createDirectories(directory);
        try (var out = Files.newBufferedWriter(file)) {
            wanted.toProperties().store(out, "written by taffrail cluster up");
        }
        return new LocalCluster(wanted, directory);
    }

    static LocalCluster open(Path directory) throws IOException {
        Path file = directory.resolve(LAYOUT);
        if (!Files.exists(file)) {
            throw new CommandFailure(
                    "There is no cluster in "
                            + directory
                            + ". Start one with `taffrail cluster up`.");
        }
        var properties = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            properties.load(in);
        }
        return new LocalCluster(Layout.of(properties), directory);
    }

    Layout layout() {
        return layout;
    }

    List<NodeProcess> nodes() {
        return nodes;
    }

    NodeProcess node(String name) {
        return nodes.stream()
                .filter(each -> each.node().name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure(
                                "Node "
                                        + name
                                        + " does not exist. The nodes are "
                                        + String.join(
                                                ", ",
                                                nodes.stream()
                                                        .map(each -> each.node().name())
                                                        .toList())
                                        + "."));
    }

    /** Starts all stopped nodes concurrently, and waits until they are ready. */
    void start(List<NodeProcess> wanted, Consumer<String> tell)
            throws IOException, InterruptedException {
        List<NodeProcess> missing =
                wanted.stream().filter(each -> each.state() == State.STOPPED).toList();
        for (NodeProcess each : missing) {
            requireFreePorts(each.node());
        }
        long startedNs = System.nanoTime();
        for (NodeProcess each : missing) {
            each.start();
        }
        for (NodeProcess each : wanted) {
            awaitReady(each);
            tell.accept(
                    "%-12s %-45s ready after %.1f s"
                            .formatted(
                                    each.node().name(),
                                    each.node().address(),
                                    (System.nanoTime() - startedNs) / 1e9));
        }
    }

    private static void requireFreePorts(Layout.Node node) {
        for (int port : node.ports()) {
            if (!isFree(port)) {
                throw new CommandFailure(
                        "Port "
                                + port
                                + " of "
                                + node.name()
                                + " is in use. Stop the process that uses it, or start a cluster"
                                + " in another directory with a different --kafka-port,"
                                + " --http-port and --port-base.");
            }
        }
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** A killed process looks stopped before its last thread has released its ports. */
    static void awaitKilled(NodeProcess process) {
        // After this time, the port belongs to another program.
        long releasedNs = System.nanoTime() + 5_000_000_000L;
        await(
                () ->
                        process.state() == State.STOPPED
                                && (System.nanoTime() > releasedNs
                                        || process.node().ports().stream()
                                                .allMatch(LocalCluster::isFree)),
                () -> false,
                () -> process.node().name() + " has not exited after SIGKILL");
    }

    private static void awaitReady(NodeProcess process) {
        await(
                process::isReady,
                () -> process.state() == State.STOPPED,
                () ->
                        process.node().name()
                                + (process.state() == State.STOPPED ? " has exited and" : "")
                                + " is not ready. The last lines of "
                                + process.log()
                                + ":\n"
                                + process.lastWords());
    }

    private static void await(
            BooleanSupplier wanted,
            BooleanSupplier hopeless,
            java.util.function.Supplier<String> complaint) {
        long deadlineNs = System.nanoTime() + READY_WITHIN_S * 1_000_000_000L;
        while (!wanted.getAsBoolean()) {
            if (hopeless.getAsBoolean() || System.nanoTime() > deadlineNs) {
                throw new CommandFailure(complaint.get());
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /**
     * Restarts the nodes one at a time. Each restart waits until the previous node is ready and all
     * replicas are in sync. Controllers come last, and the active one at the very end, so that it
     * can elect leaders while the others restart.
     */
    void restart(Consumer<String> tell) throws IOException, InterruptedException {
        Optional<NodeProcess> active = activeController();
        List<NodeProcess> order = new ArrayList<>(nodes);
        order.sort(
                Comparator.comparing((NodeProcess each) -> each.node().role() == Role.CONTROLLER)
                        .thenComparing(each -> active.isPresent() && active.get().equals(each)));
        for (NodeProcess each : order) {
            awaitInSync();
            long startedNs = System.nanoTime();
            each.stop();
            each.start();
            awaitReady(each);
            tell.accept(
                    "%-12s restarted in %.1f s"
                            .formatted(each.node().name(), (System.nanoTime() - startedNs) / 1e9));
        }
        awaitInSync();
    }

    Optional<NodeProcess> activeController() {
        return nodes.stream().filter(NodeProcess::isActiveController).findFirst();
    }

    private void awaitInSync() {
        String path = "/controller/v1/partitions?underReplicated=true&size=1";
        await(
                () ->
                        activeController()
                                .flatMap(active -> active.get(path))
                                .filter(text -> text.contains("\"items\":[]"))
                                .isPresent(),
                () -> false,
                () -> "Some partitions are still under-replicated. See `taffrail cluster status`.");
    }

    /**
     * Stops the gateways, then the brokers, then the controllers. Nodes of one role stop
     * concurrently.
     */
    void stop() throws IOException, InterruptedException {
        for (Role role : List.of(Role.GATEWAY, Role.BROKER, Role.CONTROLLER)) {
            List<NodeProcess> ofRole =
                    nodes.stream().filter(each -> each.node().role() == role).toList();
            for (NodeProcess each : ofRole) {
                each.beginToStop();
            }
            for (NodeProcess each : ofRole) {
                each.awaitStopped();
            }
        }
    }
}
