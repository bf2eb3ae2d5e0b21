package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.http.ConsoleStep;
import io.taffrail.systemtest.manual.Manual;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the security guides on a node that {@code taffrail secure} has set up. */
@Tag("system")
class SecurityPageTest {

    private static final Pattern PIPED = Pattern.compile("echo (\\S+) \\| taffrail (.*)");

    @TempDir private static Path directory;
    private static Path data;
    private static String password;
    private static Standalone node;

    @BeforeAll
    static void secure() throws Exception {
        data = directory.resolve("data");
        String said = run("", "secure", "--admin", "alice");
        password = passwordIn(said);
        node = Node.up(data);
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void everyCommandPrintsTheDocumentedOutputAndTakesEffectInEveryApi() throws Exception {
        assertThat(curl("bob:correct-horse", "/topics").output()).contains("\"error_code\":401");

        List<ConsoleStep> steps = Manual.SECURITY.steps();
        var softly = new SoftAssertions();
        assertThat(steps).hasSizeGreaterThan(3);
        for (ConsoleStep step : steps) {
            softly.assertThat(asTyped(step.command()).strip())
                    .as(step.command())
                    .matches(ConsoleStep.pattern(step.output()));
        }
        softly.assertAll();

        assertThat(curl("alice:" + password, "/topics/orders-1/records -d hello").output())
                .contains("\"offset\":0");
        assertThat(curl("alice:" + password, "/topics/letters/records -d hello").output())
                .contains("\"offset\":0");
        assertThat(curl("bob:correct-horse", "/topics").output())
                .as("what bob may not see is not listed")
                .contains("orders-1")
                .doesNotContain("letters");
        assertThat(curl("bob:correct-horse", "/topics/letters/records").output())
                .contains("\"error_code\":40301");

        String kcat =
                "kcat -m 30 -b %s -X security.protocol=SASL_SSL -X sasl.mechanism=PLAIN -X sasl.username=bob -X sasl.password=correct-horse -X ssl.ca.location=%s"
                        .formatted(node.bootstrapServers(), data.resolve("clients/ca.pem"));
        assertThat(Program.shell(kcat + " -C -t orders-1 -o beginning -e -q").output())
                .contains("hello");
        assertThat(Program.shell(kcat + " -C -t letters -o beginning -e -q").output())
                .contains("authoriz");
        recoverThePassword();
    }

    private static void recoverThePassword() throws Exception {
        ConsoleStep reset = Manual.PASSWORD_RESET.steps().getFirst();
        String printed = asTyped(reset.command());
        assertThat(printed).matches(ConsoleStep.pattern(reset.output()));
        node.close();
        node = Node.up(data);

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(curl("alice:" + passwordIn(printed), "/topics").output())
                                .contains("letters"));
        assertThat(curl("alice:" + password, "/topics").output()).contains("\"error_code\":401");
        assertThat(run("", "user", "list")).contains("bob");
    }

    private static String passwordIn(String output) {
        return output.replaceAll("(?s).*password {2}(\\w+).*", "$1");
    }

    private static Program curl(String user, String rest) throws Exception {
        return Program.shell(
                "curl -s --cacert %s -u %s %s%s"
                        .formatted(data.resolve("clients/ca.pem"), user, node.httpUrl(), rest));
    }

    private static String asTyped(String command) {
        if (command.startsWith("curl ")) {
            String environment =
                    "export CURL_CA_BUNDLE=%s PASSWORD=%s; "
                            .formatted(data.resolve("clients/ca.pem"), password);
            String typed =
                    command.replace("curl ", "curl -s ")
                            .replace("https://localhost:8080", node.httpUrl());
            return Program.shell(environment + typed).output();
        }
        var piped = PIPED.matcher(command);
        return piped.matches()
                ? run(piped.group(1) + "\n", piped.group(2).split(" "))
                : run("", command.substring("taffrail ".length()).split(" "));
    }

    private static String run(String input, String... words) {
        var command = new ArrayList<String>();
        if (!words[0].equals("secure")) {
            String config = data.resolve("clients/client.properties").toString();
            command.addAll(List.of("--command-config", config));
        }
        command.addAll(List.of(words));
        if (!words[0].equals("secure")) {
            command.addAll(List.of("-b", node.bootstrapServers(), "--http", node.httpUrl()));
        } else {
            command.addAll(List.of("--data", data.toString()));
        }
        return TaffrailCommand.runWithInput(input, command.toArray(String[]::new)).output();
    }
}
