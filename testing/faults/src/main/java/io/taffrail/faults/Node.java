package io.taffrail.faults;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One node: a single service, or {@code taffrail up} with all roles. Its directory contains {@code
 * node.properties}, {@code pid}, {@code log} and {@code data}. A process is signalled only if its
 * command line contains that directory.
 */
final class Node {

    /** The role of a node that runs all services. */
    static final String ALL_ROLES = "node";

    private static final int HTTP_TIMEOUT_MS = 1_000;
    private static final Pattern APPLIED = Pattern.compile("\"appliedIndex\":(\\d+)");

    private final Path home;
    private final Path directory;
    private final List<String> prefix = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    // A process has no command line while it executes another program (setsid, bash, java). A
    // process that has matched once therefore counts as the node until it exits.
    private @Nullable ProcessHandle started;

    private boolean isRetired;
    private boolean shouldRun;
    private boolean hasExitedUnrequested;

    Node(Path home, Path directory) {
        this.home = home;
        this.directory = directory;
    }

    String name() {
        return requireNonNull(directory.getFileName()).toString();
    }

    /** Controller, broker, gateway or {@link #ALL_ROLES}. */
    String role() {
        return name().substring(0, name().indexOf('-'));
    }

    boolean has(String role) {
        return role().equals(role) || role().equals(ALL_ROLES);
    }

    int number() {
        return Integer.parseInt(name().substring(name().indexOf('-') + 1));
    }

    Path data() {
        return directory.resolve("data");
    }

    Path settingsFile() {
        return directory.resolve("node.properties");
    }

    /** Sets a prefix for the node's command line, such as {@code ip netns exec}. */
    void runUnder(List<String> command) {
        prefix.clear();
        prefix.addAll(command);
    }

    /** Adds arguments for all later starts. */
    void addArguments(String... more) {
        arguments.addAll(List.of(more));
    }

    /** Adds environment variables for all later starts. */
    void addVariables(Map<String, String> more) {
        variables.putAll(more);
    }

    Properties settings() throws IOException {
        var properties = new Properties();
        try (var in = Files.newBufferedReader(settingsFile())) {
            properties.load(in);
        }
        return properties;
    }

    synchronized void start() throws IOException {
        if (isRetired) {
            throw new IOException(name() + " cannot start: its cluster was closed");
        }
        if (handle().isPresent()) {
            return;
        }
        expectRunning(true);
        List<String> command = new ArrayList<>(prefix);
        command.addAll(
                List.of(
                        "setsid",
                        home.resolve("taffrail").toString(),
                        role().equals(ALL_ROLES) ? "up" : role(),
                        "--config",
                        settingsFile().toString()));
        command.addAll(arguments);
        var builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectInput(new java.io.File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve("log").toFile()));
        builder.environment().putAll(variables);
        Process process = builder.start();
        started = process.toHandle();
        Files.writeString(directory.resolve("pid"), Long.toString(process.pid()));
    }

    /** Prevents further starts, which could race with the shutdown hook. Any thread. */
    synchronized void retire() {
        isRetired = true;
    }

    private void expectRunning(boolean isExpected) {
        hasExitedUnrequested |= isMissing();
        shouldRun = isExpected;
    }

    /** Whether the process is gone although nothing has stopped it. */
    boolean isMissing() {
        return shouldRun && handle().isEmpty();
    }

    /** Whether the process has exited by itself since the last call, even if it was restarted. */
    boolean takeUnrequestedExit() {
        boolean isMissing = isMissing();
        boolean hasExited = hasExitedUnrequested || isMissing;
        shouldRun &= !isMissing;
        hasExitedUnrequested = false;
        return hasExited;
    }

    Optional<ProcessHandle> handle() {
        if (started != null && started.isAlive()) {
            return Optional.of(started);
        }
        try {
            long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
            Optional<ProcessHandle> found =
                    ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::isOurs);
            found.ifPresent(handle -> started = handle);
            return found;
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private boolean isOurs(ProcessHandle handle) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc/" + handle.pid() + "/cmdline"));
            return new String(line, StandardCharsets.UTF_8).contains(settingsFile().toString());
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Signals the whole process group, which freezes or stops the node as its machine would.
     *
     * @param name the signal, such as KILL; nothing is sent if the node is not running
     */
    void signal(String name) throws IOException, InterruptedException {
        if (name.equals("KILL") || name.equals("TERM")) {
            expectRunning(false);
        }
        Optional<ProcessHandle> handle = handle();
        if (handle.isPresent()) {
            ExternalCommand.run("kill", "-" + name, "--", "-" + handle.get().pid());
        }
    }

    /** Sends SIGSTOP to the main process only. Its watcher then kills it. */
    void stopProcess() throws IOException, InterruptedException {
        expectRunning(false);
        Optional<ProcessHandle> handle = handle();
        if (handle.isPresent()) {
            ExternalCommand.run("kill", "-STOP", Long.toString(handle.get().pid()));
        }
    }

    boolean isReady() {
        return handle().isPresent()
                && get("/actuator/health")
                        .filter(text -> text.contains("\"status\":\"UP\""))
                        .isPresent();
    }

    boolean isListening() {
        return get("/actuator/info").isPresent();
    }

    /** A node with all roles can be the active controller while its broker is not ready. */
    boolean isActiveController() {
        return has("controller")
                && fetch("/actuator/health", HTTP_TIMEOUT_MS, true)
                        .filter(text -> text.contains("\"isLeader\":true"))
                        .isPresent();
    }

    /**
     * The index of the last metadata command that a controller has applied, or -1 if it reports
     * none.
     */
    long appliedIndex() {
        return get("/actuator/health")
                .map(APPLIED::matcher)
                .filter(Matcher::find)
                .map(found -> Long.parseLong(found.group(1)))
                .orElse(-1L);
    }

    /** Whether a controller's log has not yet caught up with the others. */
    boolean isJoining() {
        Path controller = role().equals(ALL_ROLES) ? data().resolve("controller") : data();
        return Files.exists(controller.resolve("metadata").resolve("joining"));
    }

    String url() throws IOException {
        Properties settings = settings();
        return (settings.containsKey("server.ssl.key-store") ? "https://" : "http://")
                + settings.getProperty("server.address")
                + ":"
                + settings.getProperty("server.port");
    }

    /** The body of a response with status 200, or empty. */
    Optional<String> get(String path) {
        return get(path, HTTP_TIMEOUT_MS);
    }

    Optional<String> get(String path, int timeoutMs) {
        return fetch(path, timeoutMs, false);
    }

    private Optional<String> fetch(String path, int timeoutMs, boolean acceptsUnavailable) {
        try {
            var connection = (HttpURLConnection) URI.create(url() + path).toURL().openConnection();
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            // Idle connections are cached by name, which can since have moved to another node.
            connection.setRequestProperty("Connection", "close");
            boolean isUnavailable =
                    acceptsUnavailable
                            && connection.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE;
            try (var in =
                    isUnavailable ? connection.getErrorStream() : connection.getInputStream()) {
                if (in == null) {
                    return Optional.empty();
                }
                return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
