package io.taffrail.gateway.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a text stops to be JSON, and what its author is told. */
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
                "{a:1}|1|2|'a' is not JSON: names and texts need \"",
                "{'a':1}|1|2|' is not a quote",
                "{“a”:1}|1|2|“ is a quote of a word processor",
                "{\"é\":é}|1|6|'é' is not JSON",
                "[True]|1|2|True is not a word of JSON",
                "[01]|1|3|a number begins with 0",
                "[1.,2]|1|4|a digit is missing",
                "{\"a\":1|1|7|ends before every bracket is closed",
                "{\"a\":\"b}|1|6|the string that begins here is not closed",
                "[\"\\x\"]|1|3|without one of JSON's escapes",
                "[1] // one|1|5|no comments",
                "[1]]|1|4|no bracket of this kind is open",
                "``|1|1|there is no JSON",
            })
    void aFaultHasAPlaceAndACause(String text, int line, int column, String cause) {
        JsonFault fault = of(text);
        assertThat(fault).isNotNull();
        assertThat(fault.cause()).contains(cause);
        assertThat(fault.line()).isEqualTo(line);
        assertThat(fault.column()).isEqualTo(column);
    }

    @Test
    void linesAreCountedHoweverTheyEnd() {
        for (String end : new String[] {"\n", "\r\n", "\r"}) {
            assertThat(of("{" + end + " \"a\":1," + end + "  b}"))
                    .hasToString(
                            "line 3, column 3: 'b' is not JSON: names and texts need \" around them");
        }
        assertThat(of("[\"a\nb\"]")).asString().startsWith("line 1, column 4: a string continues");
        assertThat(of("[1]")).isNull();
    }

    private static JsonFault of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return JsonFault.of(bytes, 0, bytes.length);
    }
}
