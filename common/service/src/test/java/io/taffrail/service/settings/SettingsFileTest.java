package io.taffrail.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.text.TextFile;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsFileTest {

    @TempDir Path directory;

    @Test
    void aFileIsReadHoweverItsEditorSavedIt() {
        String text =
                """
                \uFEFF# Größe
                num.partitions = 6\r
                \r
                ! an older comment
                  log.dirs=/srv/Bücher  \r
                log.retention.hours:24
                process.roles=broker,\\
                    controller
                broker.rack = eu\\u002d1
                super.users=
                """;
        assertThat(parse(text.getBytes(StandardCharsets.UTF_8)))
                .containsExactly(
                        new GivenSetting("num.partitions", "6", "f", 2),
                        new GivenSetting("log.dirs", "/srv/Bücher", "f", 5),
                        new GivenSetting("log.retention.hours", "24", "f", 6),
                        new GivenSetting("process.roles", "broker,controller", "f", 7),
                        new GivenSetting("broker.rack", "eu-1", "f", 9),
                        new GivenSetting("super.users", "", "f", 10));
    }

    @Test
    void utf16IsReadAndLatin1IsRejected() {
        assertThatThrownBy(() -> parse("c=Köln".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessage("The text of f is not valid UTF-8. Save it as UTF-8.");
        assertThat(parse("c=Köln\r".getBytes(StandardCharsets.UTF_16)))
                .containsExactly(new GivenSetting("c", "Köln", "f", 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[broker]|f, line 2: '[broker]' is not a setting: use name=value",
                "=6|f, line 2: '=6' is not a setting: use name=value",
                "a=\\users|f, line 2: \\u must be followed by four hex digits: write a backslash as \\\\"
            })
    void aLineThatCannotBeReadIsNamed(String line, String message) {
        assertThatThrownBy(() -> parse(("a=b\n" + line).getBytes(StandardCharsets.UTF_8)))
                .hasMessage(message);
    }

    @Test
    void aMissingOrInvalidFileIsNamed() throws Exception {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> SettingsFile.read(missing))
                .hasMessage("File %s does not exist. Check the path after --config.", missing);
        Path folder = Files.createDirectory(directory.resolve("folder"));
        assertThatThrownBy(() -> SettingsFile.read(folder)).hasMessageContaining("is a directory");
    }

    private static List<GivenSetting> parse(byte[] bytes) {
        return SettingsFile.parse("f", TextFile.read(new ByteArrayInputStream(bytes), "f"));
    }
}
