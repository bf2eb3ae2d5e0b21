package io.taffrail.deploy.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entry point of the images, with a fake java that only prints how it was called. */
class ImageCommandTest {

    private static final Path BIN = Path.of("image", "bin").toAbsolutePath();
    private static final Path LAUNCHER = Path.of("launcher").toAbsolutePath();

    @TempDir Path home;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        Files.createSymbolicLink(home.resolve("bin"), BIN);
        Path lib = Files.createDirectory(home.resolve("lib"));
        Files.createSymbolicLink(lib.resolve("launcher"), LAUNCHER);
        Files.writeString(lib.resolve("node.jars"), "a.jar\nb.jar\n");
        Files.writeString(lib.resolve("cli.jars"), "c.jar\n");
        Path java = Files.createDirectories(home.resolve("jre/bin")).resolve("java");
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.writeString(
                java,
                "#!/bin/bash\nprintf 'arg %s\\n' \"$@\"\nenv | grep ^TAFFRAIL | sed 's/^/env /'\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private List<String> run(String... command) throws IOException, InterruptedException {
        return runScript("taffrail", command);
    }

    private List<String> runScript(String script, String... command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(BIN.resolve(script).toString());
        builder.command().addAll(Arrays.asList(command));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        builder.environment().put("JAVA_HOME", home.resolve("jre").toString());
        builder.environment().put("TAFFRAIL_HOME", home.toString());
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
        return lines;
    }

    @Test
    void eachServiceRunsItsMainClassWithTheRecordedClassPath() throws Exception {
        Map<String, String> services =
                Map.of(
                        "controller", "io.taffrail.controller.app.ControllerApplication",
                        "broker", "io.taffrail.broker.app.BrokerApplication",
                        "gateway", "io.taffrail.gateway.app.GatewayApplication",
                        "up", "io.taffrail.standalone.Standalone");
        for (var each : services.entrySet()) {
            assertThat(run(each.getKey()))
                    .containsSequence(
                            "arg -cp", "arg " + jars("a.jar", "b.jar"), "arg " + each.getValue());
        }
        assertThat(run("topic", "list"))
                .containsSequence(
                        "arg " + jars("c.jar"),
                        "arg io.taffrail.cli.Taffrail",
                        "arg topic",
                        "arg list");
    }

    private String jars(String... names) {
        return Arrays.stream(names)
                .map(name -> home.resolve("lib").resolve(name).toString())
                .collect(Collectors.joining(":"));
    }

    /**
     * A node reads the variables of Kafka's images itself. This one is for the program that waits
     * for it.
     */
    @Test
    void startedAsAKafkaImageItPrintsKafkasReadyLine() throws Exception {
        assertThat(runScript("as-kafka"))
                .endsWith("env TAFFRAIL_READYLINE=Transitioning from RECOVERY to RUNNING")
                .contains("arg io.taffrail.standalone.Standalone");
    }

    @Test
    void onlyTheJaasFileIsTakenFromKafkaOpts() throws Exception {
        String file = "-Djava.security.auth.login.config=/etc/kafka/jaas.conf";
        environment.put("KAFKA_OPTS", "-Dzookeeper.sasl.client=true " + file);

        assertThat(run("up")).contains("arg " + file).noneMatch(line -> line.contains("zookeeper"));
    }

    @Test
    void aShellIsRunUnchanged() throws Exception {
        assertThat(run("sh", "-c", "echo hello $1", "x", "there")).containsExactly("hello there");
    }

    @Test
    void thePodIndexAndSumsWithItAreSubstituted() throws Exception {
        environment.put("TAFFRAIL_INDEX", "2");
        environment.put(
                "TAFFRAIL_BROKER_FURTHERADVERTISED", "EXTERNAL://b-{index}.org:{30100+index}");
        environment.put("TAFFRAIL_GATEWAY_NODEID", "{1000+index}");

        assertThat(run("broker"))
                .contains("env TAFFRAIL_BROKER_FURTHERADVERTISED=EXTERNAL://b-2.org:30102");
        assertThat(run("gateway")).contains("env TAFFRAIL_GATEWAY_NODEID=1002");
    }

    @Test
    void theRackIsReadFromTheFileOfAnInitContainer() throws Exception {
        Path rack = Files.writeString(home.resolve("rack"), "eu-1a");
        environment.put("TAFFRAIL_RACK_FILE", rack.toString());

        assertThat(run("broker")).contains("env TAFFRAIL_BROKER_RACK=eu-1a");
        Files.writeString(rack, "");
        assertThat(run("gateway")).noneMatch(line -> line.startsWith("env TAFFRAIL_GATEWAY_RACK"));
    }

    @Test
    void gatewaysWithoutAnIdDeriveOneInTheValidRangeFromTheirHostName() throws Exception {
        environment.put("HOSTNAME", "t-gateway-7d9f-abcde");
        int first = nodeId(run("gateway"));
        environment.put("HOSTNAME", "t-gateway-7d9f-fghij");
        int second = nodeId(run("gateway"));

        assertThat(first).isNotEqualTo(second);
        assertThat(List.of(first, second)).allMatch(id -> id >= 1000 && id < 1 << 30);
    }

    private static int nodeId(List<String> lines) {
        String prefix = "env TAFFRAIL_GATEWAY_NODEID=";
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .mapToInt(line -> Integer.parseInt(line.substring(prefix.length())))
                .findFirst()
                .orElseThrow();
    }
}
