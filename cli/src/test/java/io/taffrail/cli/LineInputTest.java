package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineInputTest {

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

    private static List<String> read(String text, boolean canBeRecord) throws IOException {
        List<String> lines = new ArrayList<>();
        new LineInput(_ -> canBeRecord, (line, place) -> lines.add(place + "=" + line))
                .read(new StringReader(text));
        return lines;
    }
}
