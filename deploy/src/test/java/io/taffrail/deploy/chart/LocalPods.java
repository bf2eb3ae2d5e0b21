package io.taffrail.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.deploy.containers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the pods of the release {@code t} as local processes, with the image's entry point and the
 * environment of the pod template. Each pod has a loopback address, a hosts file replaces DNS, and
 * a directory replaces /etc/taffrail.
 */
final class LocalPods implements AutoCloseable {

    private static final Path TREE = Path.of("..").toAbsolutePath().normalize();
    private static final Duration START = Duration.ofMinutes(5);
    private static final List<String> SETS =
            List.of(
                    "StatefulSet/t-controller",
                    "StatefulSet/t-broker",
                    "StatefulSet/t-gateway",
                    "Deployment/t-gateway");

    private final Path directory;
    private final Path home;
    private final Map<String, Process> running = new ConcurrentHashMap<>();

    LocalPods(Path directory) throws IOException {
        Path built = TREE.resolve("target/dist/lib");
        Assumptions.assumeTrue(
                Files.exists(built.resolve("node.jars")),
                "nothing is built: run ./taffrail build first");
        this.directory = directory;
        this.home = directory.resolve("home");
        Path lib = Files.createDirectories(home.resolve("lib"));
        Files.createSymbolicLink(home.resolve("bin"), TREE.resolve("deploy/image/bin"));
        Files.createSymbolicLink(lib.resolve("launcher"), TREE.resolve("deploy/launcher"));
        try (Stream<Path> files = Files.list(built)) {
            for (Path file : files.filter(each -> !each.endsWith("launcher")).toList()) {
                Files.createSymbolicLink(lib.resolve(file.getFileName()), file);
            }
        }
        var hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (int index = 0; index < 5; index++) {
            for (int set = 0; set < 3; set++) {
                String name = SETS.get(set).split("/")[1];
                hosts.append(
                        "%s %s-%d.%ss.here.svc.cluster.local\n"
                                .formatted(address(SETS.get(set), index), name, index, name));
            }
        }
        hosts.append(address(SETS.get(1), 0)).append(" t-bootstrap\n");
        Files.writeString(directory.resolve("hosts"), hosts);
    }

    /**
     * @param workload such as {@code StatefulSet/t-broker}
     */
    static String address(String workload, int index) {
        return "127.43.%d.%d".formatted(SETS.indexOf(workload) + 1, index + 1);
    }

    /** The JVM option with which a process resolves the pods' names. */
    String dns() {
        return "-Djdk.net.hosts.file=" + directory.resolve("hosts");
    }

    /** Runs the image's command line. */
    Shell taffrail(String... arguments) throws Exception {
        var variables = new HashMap<>(ofImage());
        variables.put("JDK_JAVA_OPTIONS", dns());
        return Shell.run(
                variables,
                START,
                Stream.concat(
                                Stream.of(home.resolve("bin/taffrail").toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private Map<String, String> ofImage() {
        return Map.of(
                "PATH",
                System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TAFFRAIL_HOME",
                home.toString(),
                "TAFFRAIL_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 " + dns());
    }

    private static String name(Manifest workload, int index) {
        return workload.name() + (workload.kind().equals("Deployment") ? "-abcde-" : "-") + index;
    }

    void start(Manifest workload, int index) throws IOException {
        start(workload, index, name(workload, index));
    }

    /**
     * @param volume the name of the pod's data directory
     */
    void start(Manifest workload, int index, String volume) throws IOException {
        String address = address(workload.toString(), index);
        String kind = workload.component();
        String name = name(workload, index);
        String data = Files.createDirectories(directory.resolve(volume)).toString();
        Map<String, String> variables = new HashMap<>(ofImage());
        variables.putAll(
                Map.of("HOSTNAME", name, "SERVER_ADDRESS", address, "SERVER_PORT", "8080"));
        variables.putAll(
                switch (kind) {
                    case "controller" ->
                            Map.of(
                                    "TAFFRAIL_CONTROLLER_HOST",
                                    address,
                                    "TAFFRAIL_CONTROLLER_DATADIR",
                                    data);
                    case "broker" ->
                            Map.of(
                                    "TAFFRAIL_BROKER_HOST",
                                    address,
                                    "TAFFRAIL_BROKER_LOGDIRECTORIES",
                                    data);
                    default -> Map.<String, String>of();
                });
        Map<String, String> fields =
                Map.of(
                        "metadata.name",
                        name,
                        "status.podIP",
                        address,
                        "metadata.labels['apps.kubernetes.io/pod-index']",
                        "" + index);
        for (Object each : (List<?>) workload.container("env")) {
            var variable = new Manifest((Map<?, ?>) each);
            String value =
                    variable.at("valueFrom") == null
                            ? Objects.toString(variable.at("value"), "")
                            : fields.get(variable.text("valueFrom", "fieldRef", "fieldPath"));
            for (Map.Entry<String, String> earlier : variables.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(
                    variable.text("name"), value.replace("/etc/taffrail", directory.toString()));
        }
        var builder =
                new ProcessBuilder(home.resolve("bin/taffrail").toString(), kind)
                        .directory(Path.of(data).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(address).toFile()));
        builder.environment().clear();
        builder.environment().putAll(variables);
        running.put(address, builder.start());
    }

    Path log(String address) {
        return directory.resolve(address + ".log");
    }

    void awaitReady(Manifest workload, int index) {
        String address = address(workload.toString(), index);
        await().atMost(START)
                .pollInterval(Duration.ofSeconds(1))
                .failFast(
                        "the pod has exited",
                        () ->
                                assertThat(running.get(address).isAlive())
                                        .as(Files.readString(log(address)))
                                        .isTrue())
                .untilAsserted(() ->
                        assertThat(isReady(workload, index))
                                .as(Files.readString(log(address)))
                                .isTrue());
    }

    /** Runs the template's readiness probe, which does not verify certificates. */
    boolean isReady(Manifest workload, int index) throws Exception {
        String url =
                "%s://%s:8080%s"
                        .formatted(
                                String.valueOf(
                                                workload.container(
                                                        "readinessProbe", "httpGet", "scheme"))
                                        .toLowerCase(Locale.ROOT),
                                address(workload.toString(), index),
                                workload.container("readinessProbe", "httpGet", "path"));
        return Shell.run(Map.of(), START, "curl", "-skf", "-m", "5", "--noproxy", "*", url)
                        .exitCode()
                == 0;
    }

    void stop(String workload, int index) throws InterruptedException {
        Process process = running.get(address(workload, index));
        if (process != null) {
            process.destroy();
            assertThat(process.waitFor(60, TimeUnit.SECONDS))
                    .as("%s stops within its grace period", workload)
                    .isTrue();
        }
    }

    @Override
    public void close() {
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
