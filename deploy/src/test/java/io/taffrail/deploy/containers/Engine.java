package io.taffrail.deploy.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.opentest4j.TestAbortedException;

/**
 * A Docker engine: the running one, or one that the tests start if they have permission. If neither
 * is available, the tests that need it are skipped with the reason. All tests share the engine and
 * its images, and it stops with this process.
 */
final class Engine {

    static final String VERSION = "test";

    private static final Path TREE = Path.of("..").toAbsolutePath().normalize();
    private static final String LOCAL_BASE = "taffrail-base:local";
    private static final Duration LONG = Duration.ofMinutes(15);

    /** Selects the builder that is built into every engine. */
    private static final Map<String, String> WITHOUT_PLUGINS = Map.of("DOCKER_BUILDKIT", "0");

    private static Engine shared;
    private static String missing;

    private final Map<String, String> environment;

    private Engine(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * The engine with all four images, built from the output of `./taffrail build`.
     *
     * @throws TestAbortedException if there is no engine, with the reason
     */
    static synchronized Engine withImages() throws IOException, InterruptedException {
        Assumptions.assumeTrue(missing == null, () -> missing);
        if (shared == null) {
            try {
                Engine found = find();
                found.buildImages();
                shared = found;
            } catch (TestAbortedException none) {
                missing = "Missing program Docker: " + none.getMessage();
                throw new TestAbortedException(missing, none);
            }
        }
        return shared;
    }

    private static Engine find() throws IOException, InterruptedException {
        require(has("docker"), "there is no docker: install Debian's docker.io");
        var present = new Engine(WITHOUT_PLUGINS);
        if (present.isThere()) {
            return present;
        }
        require(has("dockerd"), "no Docker engine runs, and none is installed: Debian's docker.io");
        require(
                "root".equals(System.getProperty("user.name")),
                "no Docker engine runs, and only root may start one");
        return start();
    }

    private boolean isThere() throws IOException, InterruptedException {
        return Shell.run(environment, Duration.ofSeconds(20), "docker", "info").exitCode() == 0;
    }

    /**
     * Uses the default socket, because Testcontainers looks nowhere else, and leaves the machine's
     * firewall unchanged: published ports go through Docker's own proxy.
     */
    private static Engine start() throws IOException {
        Path home = Files.createTempDirectory("taffrail-docker");
        Process daemon =
                new ProcessBuilder(
                                "dockerd",
                                "--iptables=false",
                                "--ip6tables=false",
                                "--data-root=" + home.resolve("data"),
                                "--exec-root=" + home.resolve("exec"),
                                "--pidfile=" + home.resolve("docker.pid"),
                                "--host=unix:///var/run/docker.sock")
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("log").toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(daemon, home)));
        var engine = new Engine(WITHOUT_PLUGINS);
        try {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !daemon.isAlive() || engine.isThere());
        } catch (ConditionTimeoutException slow) {
            throw new TestAbortedException(
                    "the Docker engine does not answer within a minute", slow);
        }
        List<String> log = Files.readAllLines(home.resolve("log"));
        require(
                daemon.isAlive(),
                "no Docker engine can run here: " + (log.isEmpty() ? "" : log.getLast()));
        return engine;
    }

    private static void stop(Process daemon, Path home) {
        try {
            daemon.destroy();
            daemon.waitFor(30, TimeUnit.SECONDS);
            Shell.run(Map.of(), Duration.ofMinutes(1), "rm", "-rf", home.toString());
        } catch (IOException | InterruptedException e) {
            System.err.println("the tests' Docker engine did not stop in order: " + e);
        }
    }

    private void buildImages() throws IOException, InterruptedException {
        require(
                Files.isDirectory(TREE.resolve("target/dist/lib")),
                "nothing is built that could go into an image: run ./taffrail build first");
        if (!hasLocalBase() && has("debootstrap")) {
            run(TREE.resolve("tools/base-image.sh").toString(), LOCAL_BASE);
        }
        for (String service : List.of("controller", "broker", "gateway")) {
            build(service, "taffrail-" + service);
        }
        build("standalone", "taffrail");
    }

    /** Builds the Kafka Connect worker image, whose jars differ from those of the nodes. */
    void buildConnect() throws IOException, InterruptedException {
        require(
                Files.isDirectory(TREE.resolve("target/connect/lib")),
                "Kafka Connect is not here: run ./taffrail build connect first");
        build("connect", "taffrail-connect");
    }

    private void build(String target, String image) throws IOException, InterruptedException {
        var build =
                new ArrayList<>(List.of("docker", "build", "-q", "-f", "deploy/image/Dockerfile"));
        if (hasLocalBase()) {
            build.addAll(List.of("--build-arg", "BASE_IMAGE=" + LOCAL_BASE));
        }
        build.addAll(List.of("--target", target, "-t", image + ":" + VERSION, "."));
        run(build.toArray(String[]::new));
    }

    private boolean hasLocalBase() throws IOException, InterruptedException {
        return tryRun("docker", "image", "inspect", LOCAL_BASE).exitCode() == 0;
    }

    /** Runs a command in the source tree against this engine; it must succeed. */
    String run(String... command) throws IOException, InterruptedException {
        Shell done = tryRun(command);
        assertThat(done.exitCode()).as("%s%n%s", String.join(" ", command), done.output()).isZero();
        return done.output();
    }

    Shell tryRun(String... command) throws IOException, InterruptedException {
        return Shell.run(environment, LONG, command);
    }

    /** Runs Docker Compose, as a plugin or as the legacy standalone program. */
    String compose(Map<String, String> variables, String... arguments)
            throws IOException, InterruptedException {
        boolean isPlugin = tryRun("docker", "compose", "version").exitCode() == 0;
        require(
                isPlugin || has("docker-compose"),
                "there is no Docker Compose: install Debian's docker-compose");
        var command = new ArrayList<String>();
        command.addAll(isPlugin ? List.of("docker", "compose") : List.of("docker-compose"));
        command.addAll(List.of(arguments));
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        Shell done = Shell.run(all, LONG, command.toArray(String[]::new));
        assertThat(done.exitCode()).as("%s%n%s", command, done.output()).isZero();
        return done.output();
    }

    private static boolean has(String program) throws IOException, InterruptedException {
        return Shell.run(Map.of(), Duration.ofSeconds(10), "bash", "-c", "command -v " + program)
                        .exitCode()
                == 0;
    }

    private static void require(boolean holds, String reason) {
        if (!holds) {
            Assumptions.abort(reason);
        }
    }
}
