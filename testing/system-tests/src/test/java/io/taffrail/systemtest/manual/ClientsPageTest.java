package io.taffrail.systemtest.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the programs of {@code docs/guides/clients.md} with the library versions that the manual
 * states, against an open and a secured node. Each must send a key to the same partition as the
 * HTTP API.
 */
@Tag("system")
@Tag("swarm")
@Tag("clients")
class ClientsPageTest {

    private static final Path INSTALL =
            Path.of("src/test/resources/clients/install-page-clients").toAbsolutePath();
    private static final Path CACHE =
            Path.of(
                    System.getenv()
                            .getOrDefault(
                                    "XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
                    "taffrail",
                    "clients");
    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");
    private static final String USER = "alice";

    @TempDir static Path directory;

    private static String page;
    private static String password;
    private static Path authority;
    private static Standalone open;
    private static Standalone secured;

    @BeforeAll
    static void start() throws Exception {
        page = Files.readString(Manual.DOCS.resolve("guides/clients.md"));
        Path data = directory.resolve("secured");
        Program secure = TaffrailCommand.run("secure", "--admin", USER, "--data", data.toString());
        password = find("(?m)^password +(\\S+)", secure.output()).group(1);
        authority = data.resolve("clients/ca.pem");
        secured = Node.up(data);
        open = Node.up(directory.resolve("open"));
    }

    @AfterAll
    static void stop() {
        open.close();
        secured.close();
    }

    /**
     * The files are those of a section's blocks, except the last, which has its security settings.
     */
    @ParameterizedTest(name = "{0}")
    @Timeout(900)
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Java        | Parcels.java | exec $JAVA -cp "$LIBRARY/lib/*" Parcels.java
                    Spring Boot | Parcels.java application.properties | ${JAVA}c -cp "$LIBRARY/lib/*" -d classes Parcels.java && exec $JAVA -cp "classes:$LIBRARY/lib/*" example.Parcels
                    Python      | parcels.py   | exec "$LIBRARY/runtime/bin/python" parcels.py
                    Go          | main.go      | if [ -e "$LIBRARY/gopath" ]; then export GO111MODULE=off GOPATH="$LIBRARY/gopath"; else cp "$LIBRARY"/go.* .; fi; CGO_ENABLED=0 "$LIBRARY/runtime/bin/go" build -o parcels main.go && exec ./parcels
                    Node.js     | parcels.mjs  | ln -s "$LIBRARY/node_modules" . && exec "$LIBRARY/runtime/bin/node" parcels.mjs
                    """)
    void aProgramSharesItsPartitionsWithHttp(String language, String files, String command)
            throws Exception {
        Path library = install(language);
        String section = find("(?s)\n## " + language + "\n(.*?)(\n## |$)", page).group(1);
        for (Standalone node : List.of(open, secured)) {
            Path work = Files.createTempDirectory(directory, "parcels");
            String topic = work.getFileName().toString();
            List<String> sources = sources(section, node == secured);
            List<String> names = List.of(files.split(" "));
            for (int i = 0; i < names.size(); i++) {
                Files.writeString(
                        work.resolve(names.get(i)),
                        sources.get(i)
                                .replace("localhost:9092", node.bootstrapServers())
                                .replace("\"parcels\"", '"' + topic + '"'));
            }
            Files.copy(authority, work.resolve("ca.pem"));
            run(command, library, work, produceOverHttp(node, topic));
        }
    }

    private static Path install(String language) throws IOException {
        String name = find("\\| " + language + " \\| `(.+?)` \\|", page).group(1);
        String tested =
                Files.readString(SourceTree.resolve("docs/reference/kafka-compatibility.md"));
        MatchResult row = find("\\| `(" + Pattern.quote(name) + ")`[^|]*\\| (\\S+) \\|", tested);
        Path library =
                Files.createDirectories(
                        CACHE.resolve(language.replace(' ', '-') + "-" + row.group(2)));
        Program install =
                Program.runWithin(
                        600,
                        "sh",
                        "-c",
                        "cd \"$0\" && sh \"$@\"",
                        library.toString(),
                        INSTALL.toString(),
                        language,
                        row.group(1),
                        row.group(2));
        assumeTrue(
                install.exitCode() == 0,
                () ->
                        "Missing program "
                                + row.group(1)
                                + ", which cannot be installed: "
                                + install.output());
        return library;
    }

    private static List<String> sources(String section, boolean isSecured) {
        List<String> blocks = BLOCK.matcher(section).results().map(each -> each.group(1)).toList();
        if (!isSecured) {
            return blocks;
        }
        String imports =
                section.lines()
                        .filter(line -> line.contains("also import"))
                        .flatMap(line -> Pattern.compile("`(.+?)`").matcher(line).results())
                        .map(each -> '"' + each.group(1) + "\"\n")
                        .collect(Collectors.joining());
        return blocks.stream()
                .map(block ->
                        block.replaceFirst(
                                        "(//|#) Security settings",
                                        Matcher.quoteReplacement(blocks.getLast()))
                                .replace("import (\n", "import (\n" + imports))
                .toList();
    }

    /**
     * Creates the topic with a record for each key, and returns the lines that a program must
     * print.
     */
    private static List<String> produceOverHttp(Standalone node, String topic) {
        String partitions = find("topic create parcels -p (\\d+)", page).group(1);
        post(
                node,
                "/v3/clusters/local/topics",
                "{\"topic_name\":\"%s\",\"partitions_count\":%s}".formatted(topic, partitions));
        List<String> lines = new ArrayList<>();
        for (String key :
                Pattern.compile("parcel-\\d+")
                        .matcher(page)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .toList()) {
            String response = post(node, "/topics/" + topic + "/records?key=" + key, "1");
            int partition = JsonMapper.shared().readTree(response).get("partition").asInt();
            lines.addAll(List.of(key + " " + partition + " 1", key + " " + partition + " packed"));
        }
        return lines;
    }

    private static String post(Standalone node, String path, String body) {
        var command =
                new ArrayList<>(
                        List.of(
                                "curl",
                                "-sS",
                                "--fail-with-body",
                                "-H",
                                "Content-Type: application/json",
                                "-d",
                                body,
                                node.httpUrl() + path));
        if (node == secured) {
            command.addAll(List.of("--cacert", authority.toString(), "-u", USER + ":" + password));
        }
        Program curl = Program.run(command.toArray(String[]::new));
        assertThat(curl.exitCode()).as(curl.output()).isZero();
        return curl.output();
    }

    private static void run(String command, Path library, Path work, List<String> expected)
            throws Exception {
        Path output = work.resolve("output");
        var builder =
                new ProcessBuilder("sh", "-c", command)
                        .directory(work.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        builder.environment().put("LIBRARY", library.toString());
        builder.environment().put("KAFKA_USER", USER);
        builder.environment().put("KAFKA_PASSWORD", password);
        Process program = builder.start();
        try {
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !program.isAlive() || records(output).size() >= expected.size());
            assertThat(records(output))
                    .as(Files.readString(output))
                    .containsExactlyInAnyOrderElementsOf(expected);
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    private static List<String> records(Path output) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.matches("parcel-\\d+ \\d+ (1|packed)"))
                .toList();
    }

    private static MatchResult find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in: " + text));
    }
}
