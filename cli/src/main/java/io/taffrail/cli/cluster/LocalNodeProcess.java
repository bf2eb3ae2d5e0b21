package io.taffrail.cli.cluster;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * The process of one node. A process is signalled only if its command line contains the node's
 * directory, because a stale process id may have been reused.
 */
final class LocalNodeProcess {

    private static final int STOP_WITHIN_S = 30;

    /** The prefix of a service's last log line when it knows why it could not start. */
    private static final String CANNOT_START = "taffrail: cannot start: ";

    private static final int REASON_LINES_MAX = 2;

    private static final int HTTP_TIMEOUT_MS = 1_000;

    private static final String JAVA_OPTIONS = "TAFFRAIL_JAVA_OPTS";

    /** macOS has no setsid. There the node ignores the terminal's signals instead. */
    private static final String DETACH =
            "command -v setsid >/dev/null && exec setsid \"$@\"; trap '' HUP INT; exec \"$@\"";

    private final LocalClusterLayout.Node node;
    private final Path clusterDirectory;
    private final Path nodeDirectory;
    private final String javaOptions;

    /**
     * @param javaOptions the options of the node's JVM, unless the user has set any
     */
    LocalNodeProcess(LocalClusterLayout.Node node, Path directory, String javaOptions) {
        this.node = node;
        this.javaOptions = javaOptions;
        this.clusterDirectory = directory;
        this.nodeDirectory = directory.resolve(node.name()).toAbsolutePath().normalize();
    }

    enum State {
        RUNNING,
        PAUSED,
        STOPPED
    }

    LocalClusterLayout.Node node() {
        return node;
    }

    Path log() {
        return nodeDirectory.resolve("log");
    }

    /** Starts the node detached from the terminal, so that it outlives this command. */
    void start() throws IOException {
        Files.createDirectories(nodeDirectory);
        Path settings = nodeDirectory.resolve("node.properties");
        var properties = new Properties();
        properties.putAll(node.settings());
        if (node.role() == LocalClusterLayout.Role.BROKER) {
            properties.putAll(StorageFile.read(clusterDirectory));
        }
        try (var out = Files.newBufferedWriter(settings)) {
            properties.store(out, "written by taffrail cluster");
        }
        var builder =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                DETACH,
                                "sh",
                                launcher(),
                                node.role().subcommand(),
                                "--config",
                                settings.toString())
                        .directory(nodeDirectory.toFile())
                        .redirectInput(new java.io.File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().putIfAbsent(JAVA_OPTIONS, javaOptions);
        Files.writeString(nodeDirectory.resolve("pid"), Long.toString(builder.start().pid()));
    }

    private static String launcher() {
        return Objects.requireNonNull(
                System.getProperty("taffrail.launcher"),
                "the launcher's path is unknown: run this command through ./taffrail");
    }

    Optional<ProcessHandle> handle() {
        Path pid = nodeDirectory.resolve("pid");
        try {
            if (!Files.exists(pid)) {
                return Optional.empty();
            }
            long number = Long.parseLong(Files.readString(pid).strip());
            return ProcessHandle.of(number).filter(ProcessHandle::isAlive).filter(this::isOurs);
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private boolean isOurs(ProcessHandle handle) {
        // The command line is empty while a process executes another program, and after its exit.
        return ProcessStatus.of(handle.pid())
                .filter(status ->
                        status.commandLine().isEmpty()
                                ? status.state() != 'Z'
                                : status.commandLine()
                                        .contains(
                                                nodeDirectory
                                                        .resolve("node.properties")
                                                        .toString()))
                .isPresent();
    }

    private Optional<ProcessStatus> status() {
        return handle().flatMap(handle -> ProcessStatus.of(handle.pid()));
    }

    State state() {
        return status().map(status -> status.state() == 'T' ? State.PAUSED : State.RUNNING)
                .orElse(State.STOPPED);
    }

    /** The resident memory in MB, or 0 if the node is not running. */
    long residentMb() {
        return status().map(status -> status.residentKb() / 1024).orElse(0L);
    }

    /**
     * Signals the process and its descendants, so that a paused node freezes together with its
     * watcher, as a whole machine would.
     *
     * @param name the signal, such as KILL
     */
    void signal(String name) throws IOException, InterruptedException {
        ProcessHandle handle =
                handle().orElseThrow(() -> new CommandFailure(node.name() + " is not running"));
        // A child may exit meanwhile, so only the node's own result counts.
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                "kill -s $0 $1 || exit; shift; kill -s $0 \"$@\"; true",
                                name,
                                Long.toString(handle.pid())));
        handle.descendants().forEach(child -> command.add(Long.toString(child.pid())));
        Process kill = new ProcessBuilder(command).redirectErrorStream(true).start();
        if (kill.waitFor() != 0) {
            throw new CommandFailure("could not send SIG" + name + " to " + node.name());
        }
    }

    /** Stops the node gracefully and waits for its exit. Kills it after a timeout. */
    void stop() throws IOException, InterruptedException {
        requestStop();
        awaitStopped();
    }

    /** Sends SIGTERM if the node is running. */
    void requestStop() throws IOException, InterruptedException {
        State now = state();
        if (now == State.PAUSED) {
            signal("CONT");
        }
        if (now != State.STOPPED) {
            signal("TERM");
        }
    }

    /** Waits for the process to exit, and kills it after a timeout. */
    void awaitStopped() throws IOException, InterruptedException {
        Optional<ProcessHandle> handle = handle();
        if (handle.isEmpty()) {
            return;
        }
        try {
            handle.get().onExit().get(STOP_WITHIN_S, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException
                | java.util.concurrent.TimeoutException e) {
            signal("KILL");
        }
    }

    /** Whether the node reports that it is ready. */
    boolean isReady() {
        return health().filter(text -> text.contains("\"status\":\"UP\"")).isPresent();
    }

    boolean isActiveController() {
        return node.role() == LocalClusterLayout.Role.CONTROLLER
                && health().filter(text -> text.contains("\"isLeader\":true")).isPresent();
    }

    private Optional<String> health() {
        return get("/actuator/health");
    }

    /** The body of an HTTP response with status 200, or empty. */
    Optional<String> get(String path) {
        URI uri = URI.create("http://127.0.0.1:" + node.managementPort() + path);
        try {
            var connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(HTTP_TIMEOUT_MS);
            connection.setReadTimeout(HTTP_TIMEOUT_MS);
            try (var in = connection.getInputStream()) {
                return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The last lines of its log, to explain why it does not start. */
    String logTail() {
        try {
            String text = Files.readString(log());
            int reason = text.lastIndexOf(CANNOT_START);
            // The line may come from an earlier run.
            if (reason >= 0 && text.substring(reason).lines().count() <= REASON_LINES_MAX) {
                return text.substring(reason + CANNOT_START.length()).strip();
            }
            String[] lines = text.split("\n", -1);
            int from = Math.max(0, lines.length - 6);
            return String.join("\n", Arrays.copyOfRange(lines, from, lines.length));
        } catch (IOException e) {
            return "";
        }
    }
}
