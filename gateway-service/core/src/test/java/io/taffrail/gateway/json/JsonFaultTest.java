package io.taffrail.gateway.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The position of invalid JSON, and the error message for it. */
class JsonFaultTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\":1,}|1|8|unexpected comma before }",
                "{\"a\":}|1|6|a value is missing before }",
                "{\"a\" 1}|1|6|unexpected '1'",
                "{\"a\":1 \"b\":2}|1|8|a comma or a colon is missing",
                "[1 [2]]|1|4|a comma is missing before [",
                "{a:1}|1|2|'a' is not JSON: field names and strings must be enclosed in \"",
                "{'a':1}|1|2|single quotes are not allowed",
                "{“a”:1}|1|2|“ is a typographic quote",
                "{\"é\":é}|1|6|'é' is not JSON",
                "[True]|1|2|True is not a JSON literal",
                "[01]|1|3|a number has a leading 0",
                "[1.,2]|1|4|a digit is missing",
                "{\"a\":1|1|7|ends before all brackets are closed",
                "{\"a\":\"b}|1|6|the string that starts here is not closed",
                "[\"\\x\"]|1|3|invalid escape sequence",
                "[1] // one|1|5|comments are not allowed",
                "[1]]|1|4|there is no matching opening bracket",
                "``|1|1|the input is empty",
            })
    void anErrorHasAPositionAndACause(String text, int line, int column, String cause) {
        JsonFault fault = of(text);
        assertThat(fault).isNotNull();
        assertThat(fault.cause()).contains(cause);
        assertThat(fault.line()).isEqualTo(line);
        assertThat(fault.column()).isEqualTo(column);
    }

    @Test
    void linesAreCountedWithAnyLineEnding() {
        for (String end : new String[] {"\n", "\r\n", "\r"}) {
            assertThat(of("{" + end + " \"a\":1," + end + "  b}"))
                    .hasToString(
                            "line 3, column 3: 'b' is not JSON: field names and strings must be enclosed in \"");
        }
        assertThat(of("[\"a\nb\"]"))
                .asString()
                .startsWith("line 1, column 4: a string contains a line break");
        assertThat(of("[1]")).isNull();
    }

    private static JsonFault of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return JsonFault.of(bytes, 0, bytes.length);
    }
}
