package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.CommandConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientConfigurationTest {
    @TempDir Path directory;

    @AfterEach
    void reset() {
        CommandConfig.read(Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void encryptionOnTheFirstLineAppliesAfterAByteOrderMark(String charset) throws Exception {
        Path file = directory.resolve("client.properties");
        Files.writeString(file, "\uFEFFsecurity.protocol=ssl \r\n", Charset.forName(charset));

        CommandConfig.read(Optional.of(file));

        assertThat(CommandConfig.current().isEncrypted()).isTrue();
    }

    @Test
    void anUnknownProtocolIsNotTreatedAsPlainText() throws Exception {
        Path file = Files.writeString(directory.resolve("c"), "security.protocol=\"SASL_SSL\"\n");

        assertThatThrownBy(() -> CommandConfig.read(Optional.of(file)))
                .hasMessageContaining("without quotes");
    }

    @Test
    void aTimeoutNamesTheAddressAndTheEncryptionOfTheFile() throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("c"),
                        "security.protocol=SSL\nbootstrap.servers=kafka.example.org:9092\n");
        CommandConfig.read(Optional.of(file));
        var parsed = Taffrail.commandLine("topic").parseArgs("topic", "list");

        assertThat(
                        Taffrail.reason(
                                new TimeoutException("Timed out."),
                                parsed.asCommandLineList().getLast().getCommandSpec()))
                .contains("the TLS connection to kafka.example.org:9092");
    }

    @Test
    void aMissingFileIsReportedInOneLine() {
        String file = directory.resolve("none.properties").toString();
        var errors = new StringWriter();

        int status =
                Taffrail.commandLine()
                        .setErr(new PrintWriter(errors))
                        .execute("--command-config", file, "topic", "list");

        assertThat(status).isEqualTo(1);
        assertThat(errors.toString()).hasLineCount(1).contains(file + " does not exist");
    }
}
