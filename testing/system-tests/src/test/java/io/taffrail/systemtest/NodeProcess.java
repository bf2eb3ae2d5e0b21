package io.taffrail.systemtest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A node in a separate process, which can be killed. */
public final class NodeProcess implements AutoCloseable {

    private static final int START_TIMEOUT_S = 150;

    /** The exit status after SIGTERM: 128 plus the signal number. */
    private static final int EXIT_SIGTERM = 143;

    private final Path directory;
    private final int httpPort;
    private final int kafkaPort;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> options = new ArrayList<>();
    private Process process;
    private Path log;
    private int starts;

    public NodeProcess(Path directory) {
        this(directory, FreePorts.next());
    }

    public NodeProcess(Path directory, int kafkaPort) {
        this.directory = directory;
        this.httpPort = FreePorts.next();
        this.kafkaPort = kafkaPort;
    }

    /** Additional environment variables for the following starts. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Additional command-line options for the following starts. */
    public List<String> options() {
        return options;
    }

    /** Starts the node as a user does, and waits for its startup message. */
    public void start(String... settings) throws IOException, InterruptedException {
        startFrom(SourceTree.ROOT, settings);
    }

    /**
     * @param home the directory of a built version, such as an earlier release
     */
    public void startFrom(Path home, String... settings) throws IOException, InterruptedException {
        start(List.of(home.resolve("taffrail").toString(), "up"), settings);
    }

    /**
     * @param main a main class to run instead of the node's, which it must call
     */
    public void startAs(Class<?> main, List<String> jvmOptions, String... settings)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of(
                        "-XX:+UseSerialGC",
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(main.getName());
        start(command, settings);
    }

    private void start(List<String> program, String... settings)
            throws IOException, InterruptedException {
        log = directory.resolve("node-" + ++starts + ".log");
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--data", directory.resolve("data").toString()));
        command.addAll(List.of("--http-port", "" + httpPort, "--kafka-port", "" + kafkaPort));
        command.addAll(options);
        for (String setting : settings) {
            command.addAll(List.of("--set", setting));
        }
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_S);
        while (!output().contains("taffrail is up")) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                close();
                throw new AssertionError("the node did not start:\n" + output());
            }
            process.waitFor(20, TimeUnit.MILLISECONDS);
        }
    }

    /** The output of the current process. */
    public String output() throws IOException {
        return Files.exists(log) ? Files.readString(log) : "";
    }

    /** Like kill -9: the process gets no chance to react. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** Stops the node gracefully, like Ctrl-C. */
    public void stop() throws IOException, InterruptedException {
        process.destroy();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new AssertionError("the node did not stop in 30 s:\n" + output());
        }
        if (process.exitValue() != EXIT_SIGTERM) {
            throw new AssertionError(
                    "the node stopped with %d:%n%s".formatted(process.exitValue(), output()));
        }
    }

    /** Waits until the process exits by itself, and returns its exit status. */
    public int awaitExit() throws IOException, InterruptedException {
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            throw new AssertionError("the node did not end in 10 s:\n" + output());
        }
        return process.exitValue();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public Path data() {
        return directory.resolve("data");
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + kafkaPort;
    }

    public int kafkaPort() {
        return kafkaPort;
    }

    public int httpPort() {
        return httpPort;
    }

    public String httpUrl() {
        return "http://127.0.0.1:" + httpPort;
    }

    /** Returns once its ports are free again. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
