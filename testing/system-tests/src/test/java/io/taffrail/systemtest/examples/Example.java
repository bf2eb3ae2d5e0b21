package io.taffrail.systemtest.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.http.ConsoleStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the commands of an example's README in order, in a copy of its directory under {@code
 * examples/}. All addresses are replaced with those of the test.
 */
final class Example implements AutoCloseable {

    private static final Path EXAMPLES = SourceTree.resolve("examples");
    private static final Duration WAIT = Duration.ofSeconds(120);
    private static final Duration AGAIN = Duration.ofMillis(100);

    /** The ports of the examples' own programs. */
    private static final List<String> PORTS = List.of("8090", "8083", "8084", "5433");

    /**
     * Hides the progress meter that curl shows when its output is redirected, and limits the
     * duration of endless streams.
     */
    private static final String CURL =
            """
            curl() {
              local limit=
              [[ " $* " != *" -N "* ]] || limit='--max-time 2'
              command curl -s $limit "$@"
            }\
            """;

    private static final Pattern CHANGES = Pattern.compile(" (-d|-X|-T|--data-binary) ");

    private final String name;
    private final Path directory;
    private final Map<String, String> addresses;
    private final Shell shell;

    private Example(String name, Path directory, Map<String, String> addresses) throws IOException {
        this.name = name;
        this.directory = directory;
        this.addresses = addresses;
        this.shell = new Shell(directory);
        shell.run("export JAVA_HOME=" + System.getProperty("java.home"));
        shell.run("PATH=$PATH:" + EXAMPLES.getParent());
        shell.run(
                addressed(
                        "export TAFFRAIL_BROKERS=localhost:9092"
                                + " TAFFRAIL_HTTP=http://localhost:8080"
                                + " TAFFRAIL_CONNECT=http://localhost:8083",
                        addresses));
        shell.run(CURL);
    }

    static Example copy(String name, Standalone node) throws IOException {
        return copy(name, node.httpUrl(), node.bootstrapServers());
    }

    static Example copy(String name, String httpUrl, String bootstrapServers) throws IOException {
        Map<String, String> addresses = new LinkedHashMap<>();
        // Replace the ports first, because the node's port may contain one of them.
        PORTS.forEach(port -> addresses.put(port, "" + FreePorts.next()));
        addresses.put("localhost:8080", httpUrl.substring("http://".length()));
        addresses.put("localhost:9092", bootstrapServers);
        Path from = EXAMPLES.resolve(name);
        Path to = Files.createTempDirectory(name);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String place = from.relativize(file).toString();
                if (!place.startsWith("target/")) {
                    copy(file, to.resolve(place), addresses);
                }
            }
        }
        return new Example(name, to, addresses);
    }

    private static void copy(Path from, Path to, Map<String, String> addresses) throws IOException {
        Files.createDirectories(to.getParent());
        Files.writeString(to, addressed(Files.readString(from), addresses));
        Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
    }

    private static String addressed(String text, Map<String, String> addresses) {
        String addressed = text;
        for (Map.Entry<String, String> address : addresses.entrySet()) {
            addressed = addressed.replace(address.getKey(), address.getValue());
        }
        return addressed;
    }

    /**
     * Compiles and starts the program as {@code mvn} would, in a third of the time. The tests
     * tagged {@code swarm} run Maven itself.
     *
     * @param libraries the class path that its {@code pom.xml} would produce
     */
    Example withoutMaven(String mainClass, String libraries) {
        shell.run(
                """
                mvn() {
                  mkdir -p target/classes
                  [[ ! -d src/main/resources ]] || cp -r src/main/resources/. target/classes
                  "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -parameters -proc:none -d target/classes \\
                    -cp 'LIBRARIES' $(find src/main/java -name '*.java') || return
                  exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m \\
                    -cp 'target/classes:LIBRARIES' MAIN
                }\
                """
                        .replace("LIBRARIES", libraries)
                        .replace("MAIN", mainClass));
        return this;
    }

    /** Runs each command, and expects the output shown below it. */
    void followReadme() throws IOException {
        String readme = Files.readString(EXAMPLES.resolve(name).resolve("README.md"));
        List<ConsoleStep> steps = ConsoleStep.of(readme);
        assertThat(steps).hasSizeGreaterThan(5);
        steps.forEach(step -> follow(step.command(), step.output()));
    }

    /** Runs a command written as in the README, with the README's addresses. */
    void follow(String typed, String output) {
        String command = addressed(typed, addresses);
        Pattern expected = ConsoleStep.pattern(addressed(output, addresses));
        if (command.endsWith("&")) {
            shell.start(command, expected);
        } else if (isRead(command)) {
            // Earlier records may still be in flight through the example.
            await(command)
                    .atMost(WAIT)
                    .pollInterval(AGAIN)
                    .untilAsserted(() -> assertThat(shell.run(command)).matches(expected));
        } else {
            assertThat(shell.run(command)).as(command).matches(expected);
        }
    }

    /** Returns the output of a command. */
    String run(String typed) {
        return shell.run(addressed(typed, addresses));
    }

    private static boolean isRead(String command) {
        return command.startsWith("taffrail sql ")
                || command.startsWith("tail ")
                || command.startsWith("jq ")
                || command.startsWith("curl ")
                        && (command.contains(" -G ") || !CHANGES.matcher(command).find());
    }

    @Override
    public void close() {
        shell.close();
        Node.deleteAll(directory);
    }
}
