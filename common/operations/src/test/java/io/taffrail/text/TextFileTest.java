package io.taffrail.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false",
        "UTF-8, true",
        "UTF-16LE, true",
        "UTF-16BE, true",
        "UTF-32LE, true",
        "UTF-32BE, true"
    })
    void everyEncodingAndLineEndingGivesTheSameText(String charset, boolean hasMark) {
        String text = "a=Köln €\n\nb=" + "é".repeat(20_000) + "\nc=ß";
        for (String ending : List.of("\n", "\r\n", "\r")) {
            String saved = (hasMark ? "\uFEFF" : "") + text.replace("\n", ending);
            assertThat(read(saved.getBytes(Charset.forName(charset)))).isEqualTo(text);
        }
    }

    @Test
    void theByteOrderMarksOfConcatenatedFilesAreRemoved() {
        assertThat(read("\uFEFF\uFEFFa\n\uFEFFb\uFEFF\n".getBytes(UTF_8)))
                .isEqualTo("a\nb\uFEFF\n");
    }

    @Test
    void otherEncodingsBinaryDataAndTruncatedTextAreRejected() {
        assertThatThrownBy(() -> read("a\nKöln".getBytes(ISO_8859_1)))
                .hasMessage("The text of f is not valid UTF-8. Save it as UTF-8.");
        assertThatThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 20, 0}))
                .hasMessageContaining("binary data");
        assertThatThrownBy(() -> read(Arrays.copyOf("a\nb".getBytes(UTF_16), 7)))
                .hasMessageStartingWith("The text of f is not valid UTF-16BE.");
    }

    @Test
    void aMissingFileAndADirectoryAreNamed(@TempDir Path directory) {
        Path missing = directory.resolve("none");

        assertThatThrownBy(() -> TextFile.read(missing, "Create it."))
                .hasMessage("File %s does not exist. Create it.", missing);
        assertThatThrownBy(() -> TextFile.read(directory, "Create it."))
                .hasMessage("%s is a directory. Specify a file.", directory);
    }

    @Test
    void spacesAroundNamesAndValuesAreIgnored() {
        String text = " a = SSL \t\n # c\nb: x\u00a0y,\\\n  z\n\\\n";

        assertThat(PropertiesText.values("f", text))
                .containsAllEntriesOf(Map.of("a", "SSL", "b", "x\u00a0y,z"));
    }

    /** Reads in short pieces, so that byte-order marks and characters are split. */
    private String read(byte[] bytes) {
        var in =
                new ByteArrayInputStream(bytes) {
                    @Override
                    public int read(byte[] to, int from, int length) {
                        return super.read(to, from, Math.min(length, 1 + pos % 1000));
                    }
                };
        return TextFile.read(in, "f");
    }
}
