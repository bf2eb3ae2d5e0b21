package io.taffrail.standalone;

import io.taffrail.service.start.StartFailure;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;

/**
 * Runs nodes for the tests of another program ({@code embedded}), which requests them over standard
 * input. One process runs all nodes, because only its first start is slow. It exits when the tests
 * do, and deletes its files.
 */
final class EmbeddedNodeServer {

    private static final long STOP_WITHIN_SECONDS = 10;

    /** Log only warnings, except those of a failed start, whose response contains the reason. */
    private static final Map<String, String> LOGGED =
            Map.of(
                    "io.taffrail", "warn",
                    // Logs a warning for every node after the first.
                    "org.apache.ratis.util.JmxRegister", "off",
                    "org.springframework.boot.SpringApplication", "off",
                    "org.springframework.boot.web.server.servlet.context", "error");

    private record Running(TemporaryDirectory data, Standalone node) {}

    /** Keyed by data directory. */
    private final Map<String, Running> running = new HashMap<>();

    private EmbeddedNodeServer() {}

    /**
     * @param arguments the directory for its files, which is also its temporary directory
     */
    public static void main(String[] arguments) throws Exception {
        var responses = new ObjectOutputStream(System.out);
        responses.flush();
        // Log output must not be mixed with the responses.
        System.setOut(System.err);
        LOGGED.forEach((name, level) -> System.setProperty("logging.level." + name, level));
        SpringApplication.getShutdownHandlers().add(() -> delete(Path.of(arguments[0])));
        var nodes = new EmbeddedNodeServer();
        try (var requests = new ObjectInputStream(System.in)) {
            while (true) {
                responses.writeObject(nodes.handle(List.of((String[]) requests.readObject())));
                responses.flush();
            }
        } catch (IOException e) {
            // The pipe is closed: the tests have ended.
        }
        // A hanging shutdown must not leave this process running.
        CompletableFuture.runAsync(nodes::stopAll)
                .completeOnTimeout(null, STOP_WITHIN_SECONDS, TimeUnit.SECONDS)
                .join();
        System.exit(0);
    }

    /**
     * @param request {@code start} and the options of {@code up}; {@code apply}, a data directory,
     *     a file and its variables as NAME=VALUE; or {@code stop} and a data directory
     * @return for a start, the data directory and the Kafka and HTTP addresses; for a failure, only
     *     the reason; otherwise nothing
     */
    private String[] handle(List<String> request) {
        List<String> rest = request.subList(1, request.size());
        try {
            if (request.getFirst().equals("start")) {
                return start(rest);
            }
            if (request.getFirst().equals("apply")) {
                return apply(rest.get(0), Path.of(rest.get(1)), rest.subList(2, rest.size()));
            }
            stop(rest.getFirst());
            return new String[0];
        } catch (Exception e) {
            if (StartFailure.isBug(e)) {
                // Get the logger only here: logging must not start while standard output is still
                // the response stream.
                LoggerFactory.getLogger(EmbeddedNodeServer.class)
                        .error("a test node could not execute a command", e);
            }
            return new String[] {StartFailure.reason(e)};
        }
    }

    private String[] start(List<String> options) throws Exception {
        TemporaryDirectory data = TemporaryDirectory.create("data");
        try {
            List<String> words = new ArrayList<>(List.of("--data", data.path().toString()));
            words.addAll(options);
            Standalone node = Standalone.start(UpCommand.parse(words.toArray(String[]::new)));
            running.put(data.path().toString(), new Running(data, node));
            return new String[] {data.path().toString(), node.bootstrapServers(), node.httpUrl()};
        } catch (Exception e) {
            data.close();
            throw e;
        }
    }

    private String[] apply(String directory, Path file, List<String> assignments)
            throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>();
        assignments.stream()
                .map(each -> each.split("=", 2))
                .forEach(each -> variables.put(each[0], each[1]));
        // It belongs to the developer's own cluster.
        variables.remove(StartupSetup.CLIENT_CONFIG);
        Standalone node = Objects.requireNonNull(running.get(directory), directory).node;
        Process command =
                new StartupSetup(file, variables).command(node).redirectErrorStream(true).start();
        String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return command.waitFor() == 0 ? new String[0] : new String[] {output.strip()};
    }

    private void stop(String directory) throws IOException {
        Running stopping = Objects.requireNonNull(running.remove(directory), directory);
        stopping.node.close();
        stopping.data.close();
    }

    private void stopAll() {
        running.values().forEach(each -> each.node.close());
    }

    private static void delete(Path files) {
        try {
            new TemporaryDirectory(files).close();
        } catch (IOException e) {
            System.err.println("taffrail: " + files + " could not be deleted: " + e);
        }
    }
}
