package io.taffrail.standalone.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The process in which nodes run. The first cluster starts it. It lives as long as the test
 * process, so that later clusters start in a warm JVM.
 */
final class EmbeddedNodeProcess {

    private static final String MAIN = "io.taffrail.standalone.EmbeddedNodeServer";

    /**
     * Only essential environment variables are passed on. A node would read settings from variables
     * such as SPRING_PROFILES_ACTIVE, which are meant for the program under test.
     */
    private static final Set<String> VARIABLES =
            Set.of("PATH", "HOME", "LANG", "LC_ALL", "LC_CTYPE", "TZ");

    /**
     * Maps the options of {@code taffrail up} in the node's messages to the embedded cluster's
     * option names.
     */
    private static final Map<String, String> NAMES =
            Map.of(
                    "--kafka-port", "kafkaPort",
                    "--http-port", "httpPort",
                    "--set", "brokerProperties");

    private static @Nullable EmbeddedNodeProcess running;

    private final Process process;
    private final ObjectOutputStream requests;
    private final ObjectInputStream responses;

    private EmbeddedNodeProcess(Process process) throws IOException {
        this.process = process;
        var log = new Thread(() -> show(process.errorReader(UTF_8)), "taffrail-log");
        log.setDaemon(true);
        log.start();
        try {
            requests = new ObjectOutputStream(process.getOutputStream());
            requests.flush();
            responses = new ObjectInputStream(process.getInputStream());
        } catch (IOException e) {
            throw exited(e);
        }
    }

    static synchronized EmbeddedNodeProcess get() throws IOException {
        EmbeddedNodeProcess current = running;
        if (current == null || !current.process.isAlive()) {
            current = start();
            running = current;
        }
        return current;
    }

    private static EmbeddedNodeProcess start() throws IOException {
        NodePlatform.requireSupported(System.getProperty("os.name"));
        Path java = NodeJdk.home().resolve("bin").resolve("java");
        Path files = NodePlatform.createTemporaryDirectory();
        List<String> command = new ArrayList<>(List.of(java.toString()));
        String heap = System.getenv().getOrDefault("TAFFRAIL_HEAP", "512m");
        // The launcher's options, but with only C1, so that tests start sooner.
        command.addAll(
                List.of(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Xss512k",
                        "-Xmx" + heap,
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djava.awt.headless=true",
                        "-Djava.io.tmpdir=" + files,
                        "-Dstderr.encoding=UTF-8"));
        command.addAll(NodeClassPath.options(files, Clock.systemUTC()));
        command.addAll(List.of(MAIN, files.toString()));
        // Spring reads settings from the working directory as well.
        var builder = new ProcessBuilder(command).directory(files.toFile());
        builder.environment().keySet().retainAll(VARIABLES);
        return new EmbeddedNodeProcess(builder.start());
    }

    /** Copies the nodes' warnings to the test output. */
    private static void show(BufferedReader lines) {
        try (lines) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.err.println(withEmbeddedOptionNames(line));
            }
        } catch (IOException e) {
            // The process was killed.
        }
    }

    private static String withEmbeddedOptionNames(String text) {
        String result = text;
        for (Map.Entry<String, String> name : NAMES.entrySet()) {
            result = result.replace(name.getKey(), name.getValue());
        }
        return result;
    }

    /**
     * Starts a node and waits until it is ready.
     *
     * @param options the arguments of {@code taffrail up}
     * @return its data directory, and its Kafka and HTTP addresses
     * @throws IllegalStateException if it cannot start, with the reason
     */
    List<String> start(List<String> options) throws IOException {
        List<String> request = new ArrayList<>(List.of("start"));
        request.addAll(options);
        List<String> response = request(request);
        if (response.size() == 1) {
            throw new IllegalStateException(withEmbeddedOptionNames(response.get(0)));
        }
        return response;
    }

    /**
     * @throws IllegalStateException if the file is not applied, with the reason
     */
    void apply(String dataDirectory, Path file, Map<String, String> variables) throws IOException {
        List<String> request =
                new ArrayList<>(List.of("apply", dataDirectory, file.toAbsolutePath().toString()));
        System.getenv().forEach((name, value) -> request.add(name + "=" + value));
        variables.forEach((name, value) -> request.add(name + "=" + value));
        List<String> rejection = request(request);
        if (!rejection.isEmpty()) {
            throw new IllegalStateException(rejection.get(0));
        }
    }

    /** Stops a node and deletes its data. */
    void stop(String dataDirectory) throws IOException {
        List<String> rejection = request(List.of("stop", dataDirectory));
        if (!rejection.isEmpty()) {
            throw new IOException("the embedded cluster did not stop: " + rejection.get(0));
        }
    }

    private synchronized List<String> request(List<String> request) throws IOException {
        try {
            requests.writeObject(request.toArray(String[]::new));
            requests.flush();
            return List.of((String[]) responses.readObject());
        } catch (IOException | ClassNotFoundException e) {
            throw exited(e);
        }
    }

    private static IOException exited(Exception cause) {
        return new IOException(
                "the embedded cluster's process has exited: see the tests' standard error for the reason",
                cause);
    }
}
