package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InputEncoderTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    JSON | {"type":["integer","string"],"maximum":100} | UNSTATED | 250 |
                    JSON | {"type":["integer","string"],"maximum":100} | UNSTATED | abc | "abc"
                    JSON | {"minimum":5} | UNSTATED | 1 |
                    JSON | {"type":"string","maxLength":3} | UNSTATED | 250 | "250"
                    JSON | {"type":"string"} | JSON | 250 |
                    JSON | {"type":["integer","string"],"minLength":5} | STRING | 42 |
                    AVRO | ["int","string"] | UNSTATED | 5000000000 |
                    AVRO | ["int","string"] | UNSTATED | true |
                    AVRO | ["int","string"] | STRING | 42 | "42"
                    AVRO | "string" | JSON | null |
                    AVRO | "string" | JSON | 2026-01-31 started | "2026-01-31 started"
                    AVRO | "string" | STRING | "a" | "\\"a\\""
                    AVRO | "long" | STRING | 42 | 42
                    """)
    void aValueKeepsItsJsonTypeOrIsRejected(
            SchemaType type, String text, Notation notation, String given, String stored)
            throws Exception {
        ParsedSchema schema = SchemaParser.parse(SchemaSource.of(type, text));
        var data = new InputEncoder(schema);
        if (stored == null) {
            assertThatThrownBy(() -> data.encode(given.getBytes(UTF_8), notation, 0))
                    .isInstanceOf(SchemaViolation.class);
            return;
        }
        byte[] record = data.encode(given.getBytes(UTF_8), notation, 0);
        assertThat(schema.codec().decode(record, 0, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"string\"", "[\"null\",\"string\"]", "[\"int\",\"string\"]"})
    void textThatIsPrintedWithoutQuotesIsEncodedAsTheSameString(String text) throws Exception {
        var data = new InputEncoder(SchemaParser.parse(SchemaSource.of(SchemaType.AVRO, text)));
        assertThat(data.needsNoQuotes("hello".getBytes(UTF_8))).isTrue();
        for (String each :
                List.of("hello", "42", "null", " ", "\"a\"", "{}", "{a", "[INFO] a", "\ufeffa")) {
            byte[] string = each.getBytes(UTF_8);
            if (data.needsNoQuotes(string)) {
                assertThat(data.encode(string, 0))
                        .as(each)
                        .isEqualTo(data.encode(string, Notation.STRING, 0));
            }
        }
    }
}
