package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.InputFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineInputTest {

    private final List<String> lines = new ArrayList<>();
    private boolean isText;

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"a\":1},", "{\"a\":1,}", "{\"a\":NaN}", "{} {}", "# note", "```", "x"})
    void aLineAmongObjectsMustBeJson(String line) throws IOException {
        String text = "{}\n" + line + "\n{}";
        assertThatThrownBy(() -> read(text, true))
                .hasMessageContainingAll("line 2 is not valid JSON", "--text");
        assertThat(lines).containsExactly("line 1={}");

        isText = true;
        assertThat(read(text, true)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# orders", "// orders", "```json"})
    void aCommentAboveObjectsIsNotSent(String comment) throws IOException {
        assertThatThrownBy(() -> read(comment + "\n\n{\"a\":1}\n", true))
                .hasMessageContaining("line 1 is not valid JSON");
        assertThat(lines).isEmpty();

        assertThat(read(comment + "\ntext\n", true))
                .containsExactly("line 1=" + comment, "line 2=text");
        assertThat(read(comment, true)).hasSize(1);
    }

    @Test
    void validJsonAndPlainTextAreSent() throws IOException {
        assertThat(
                        read(
                                "{\"a\":1,\"a\":[1e999]}\n7\n\"x\"\n"
                                        + "[".repeat(2_000)
                                        + "]".repeat(2_000),
                                true))
                .hasSize(4);
        assertThat(read("started\n{\"a\":NaN}\n{\"a\":1}\nstopped", true)).hasSize(4);
        assertThat(read("{main} started\n{main} stopped", true)).hasSize(2);
        assertThat(read("# x\n".repeat(2_000) + "{}", true).size()).isEqualTo(2_001);
    }

    @Test
    void onlyTheValueOfALineWithAKeyMustBeJson() throws IOException {
        assertThat(read("{\"id\":1}|{\"a\":1}\nk|{}\nk|", true)).hasSize(3);
        assertThatThrownBy(() -> read("k|{}\nk|{\"a\":NaN}", true)).hasMessageContaining("line 2");
    }

    @Test
    void aBlankLineOfPlainTextIsARecord() throws IOException {
        assertThat(read("\na\n \n", true)).containsExactly("line 1=", "line 2=a", "line 3= ");
        assertThat(read("\n", true)).containsExactly("line 1=");
    }

    @Test
    void blankLinesOfNdjsonAreSkipped() throws IOException {
        assertThat(read("\r\n{\"a\":1}\r\n \r\n{}\r\n\r\n", true))
                .containsExactly("line 2={\"a\":1}", "line 4={}");
    }

    @Test
    void aBlankLineThatCannotBeARecordIsSkipped() throws IOException {
        assertThat(read("\n1\n\n2\n\n", false)).containsExactly("line 2=1", "line 4=2");
    }

    @Test
    void indentedJsonIsRejected() {
        for (String text :
                List.of(
                        "{\n  \"a\": 1\n}\n",
                        "[\n{}\n]",
                        "[{\"a\":1},\n{}]",
                        "{}\n{ \"a\": \"\\\"}\",\n\"b\": 2}")) {
            assertThatThrownBy(() -> read(text, true)).hasMessageContaining("jq -c");
        }
    }

    @Test
    void bracketsInStringsAndInPlainTextAreData() throws IOException {
        assertThat(read("{\"a\":\"{\\\\\"}\n[\"[\"]\n", true)).hasSize(2);
        assertThat(read("[INFO] started {\n{\n}\n", true)).hasSize(3);
    }

    private List<String> read(String text, boolean canBeRecord) throws IOException {
        lines.clear();
        new LineInput(
                        isText,
                        _ -> canBeRecord,
                        line -> line.substring(line.indexOf('|') + 1),
                        (line, place) -> lines.add(place + "=" + line))
                .read(
                        new TextLines(
                                InputFile.decoder("f"),
                                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                                null),
                        0);
        return List.copyOf(lines);
    }
}
