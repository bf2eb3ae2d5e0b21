package io.taffrail.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Which address a command uses, in the cases that need no broker. */
class TargetClusterTest {

    @AfterEach
    void forgetConfiguration() {
        CommandConfig.read(Optional.empty());
    }

    @Test
    void anOptionOutranksTheConfigurationWhichOutranksAVariable(@TempDir Path directory)
            throws IOException {
        Map<String, String> variables = Map.of("TAFFRAIL_BROKERS", "variable:1");
        assertThat(cluster(Map.of()).brokers()).isEqualTo("localhost:9092");
        assertThat(cluster(variables).brokers()).isEqualTo("variable:1");

        CommandConfig.read(
                Optional.of(
                        Files.writeString(
                                directory.resolve("client.properties"),
                                "bootstrap.servers=file:1")));

        assertThat(cluster(variables).properties()).containsEntry("bootstrap.servers", "file:1");
        assertThat(cluster(variables, "-b", "option:1").brokers()).isEqualTo("option:1");
    }

    @Test
    void aGatewayWithALowerRankThanTheBrokersIsNotTrusted() {
        Map<String, String> variables = Map.of("TAFFRAIL_HTTP", "http://variable:1");

        assertThat(cluster(variables).gateway().url()).isEqualTo("http://variable:1");
        assertThat(cluster(variables, "-b", "option:1").isGatewayNamed()).isFalse();
        assertThat(cluster(Map.of("TAFFRAIL_BROKERS", "variable:1")).isGatewayNamed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "plain",
                "billing copy",
                "it's",
                "a;b",
                "$HOME",
                "*",
                "~",
                "a\nb",
                "a=b"
            })
    void aShellReadsAQuotedWordUnchanged(String word) throws IOException {
        Process shell =
                new ProcessBuilder("sh", "-c", "printf '[%s]' " + Shell.quote(word)).start();

        assertThat(shell.getInputStream()).hasContent("[" + word + "]");
    }

    private static TargetCluster cluster(Map<String, String> variables, String... options) {
        return CommandLine.populateCommand(new TargetCluster(variables::get), options);
    }
}
