package io.taffrail.gateway.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.gateway.schema.MemorySchemas;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ValueListTest {

    private static final List<String> TEXTS =
            List.of(
                    "paid",
                    "Paid",
                    "3",
                    "3.0",
                    "03",
                    "true",
                    "null",
                    "a,b",
                    "New York",
                    "x=1",
                    "<b>",
                    "(a)",
                    "[1]",
                    "O'Brien",
                    "say \"hi\"",
                    "C:\\dir",
                    "zoë",
                    "a or b",
                    "in");

    private final MemorySchemas schemas = new MemorySchemas();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    /status in (paid, shipped)        | true
                    /status in [new,paid]             | true
                    /status IN('paid')                | true
                    /status in (new, shipped)         | false
                    /status not in (new, shipped)     | true
                    /status not in (new, paid)        | false
                    /missing not in (new)             | false
                    /empty not in (new)               | true
                    /empty in ("", a)                 | true
                    /total in (2, 3.0)                | true
                    /home town in ("New York", Oslo)  | true
                    key in (a, order-1)               | true
                    key in (a, "order-1")             | true
                    key in (a, order)                 | false
                    key_prefix in (a, order)          | true
                    header.h in (u, v)                | true
                    header.h in (u, w)                | false
                    """)
    void aRecordMatchesAnyValueOfAList(String condition, boolean matches) throws Exception {
        String value =
                "{\"status\":\"paid\",\"empty\":\"\",\"total\":3,\"home town\":\"New York\"}";
        assertThat(
                        new OneRecord(utf8("order-1"), utf8(value), utf8("v"))
                                .matches(schemas, condition))
                .isEqualTo(matches);
    }

    @Test
    @Tag("slow")
    void aListMatchesWhatItsValuesMatchWithEquals() throws Exception {
        long seed = Long.getLong("seed", new Random().nextLong());
        var random = new Random(seed);
        int id = schemas.add("t-value", OneRecord.SCHEMA);
        for (int step = 0; step < 3_000; step++) {
            String text = pick(random, TEXTS);
            String json =
                    text.matches("3|3\\.0|true|null") && random.nextBoolean() ? text : quoted(text);
            byte[] key =
                    text.equals("3") && random.nextBoolean()
                            ? ByteBuffer.allocate(Long.BYTES).putLong(3).array()
                            : utf8(text);
            byte[] value =
                    random.nextBoolean()
                            ? OneRecord.avro(id, text, 3)
                            : utf8("{\"a\":" + json + ",\"n\":3.00}");
            var record = new OneRecord(key, value, utf8(text));
            String name =
                    pick(random, List.of("/a", "/n", "/missing", "key", "key_prefix", "header.h"));
            List<String> values = new ArrayList<>();
            boolean expected = false;
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                values.add(written(pick(random, TEXTS), random));
                expected |= record.matches(schemas, name + "=" + values.getLast());
            }
            String list =
                    pick(random, List.of("(%s)", "[%s]", "( %s ) "))
                            .formatted(
                                    String.join(pick(random, List.of(",", ", ", " , ")), values));

            String description = "seed %d: %s in %s for %s".formatted(seed, name, list, text);
            assertThat(record.matches(schemas, name + " in " + list))
                    .as(description)
                    .isEqualTo(expected);
            if (name.startsWith("/")) {
                assertThat(record.matches(schemas, name + " not in " + list))
                        .as(description)
                        .isEqualTo(!expected && !name.equals("/missing"));
            }
        }
    }

    @Test
    void anyTextIsParsedOrRejectedWithAdvice() {
        long seed = Long.getLong("seed", new Random().nextLong());
        var random = new Random(seed);
        List<String> parts =
                List.of(
                        "/a", "key", "header.", " in ", " not", " or ", " and ", "(", ")", "[", "]",
                        ",", " ", "\"", "'", "\\", "=", ">", "x", "~");
        for (int step = 0; step < 20_000; step++) {
            var text =
                    new StringBuilder(
                            pick(random, List.of("/a in (", "key in (x", "/a=x", "x", "")));
            Stream.generate(() -> pick(random, parts))
                    .limit(random.nextInt(8))
                    .forEach(text::append);
            try {
                var _ = new RecordMatcher(List.of(parse(text.toString())), schemas, "t");
            } catch (RuntimeException e) {
                assertThat(e)
                        .as("seed %d: %s", seed, text)
                        .hasMessageStartingWith("invalid filter '" + text + "': ");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /a=x,y              | a              | EQUAL   | x,y
                    /a=(x, y)           | a              | EQUAL   | (x, y)
                    /a=x in (y)         | a              | EQUAL   | x in (y)
                    /weight in (kg)>5   | weight in (kg) | GREATER | 5
                    /a in [m s]=1       | a in [m s]     | EQUAL   | 1
                    /a in b,c=1         | a in b,c       | EQUAL   | 1
                    """)
    void aComparisonIsNotAList(String text, String field, Operator operator, String operand) {
        assertThat(parse(text))
                .isEqualTo(new ValueAt(new JsonPointer(List.of(field)), operator, operand));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/log in use",
                "was made in (China)",
                "made in Oslo, Norway",
                "login (a)"
            })
    void otherTextIsSearchText(String text) {
        assertThat(parse(text)).isEqualTo(new HasText(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            textBlock =
                    """
                    /s=paid or /s=shipped       ; as in /s in (paid, shipped)
                    key=a || key=b              ; as in key in (a, b)
                    /a=1 or /b=2                ; as in /status in (paid, shipped)
                    /a=1 and /b in (2)          ; repeat the parameter
                    /a in (1) and /b=2          ; repeat the parameter
                    /a in (1) or /b in (2)      ; repeat the parameter
                    status in (paid, shipped)   ; use /status in (paid, shipped)
                    Key in [a]                  ; use key in (a)
                    key not in (a)              ; only to a JSON pointer
                    /a in ()                    ; write the list as (a, b)
                    /a in (x,)                  ; write the list as (a, b)
                    /a in (x y)                 ; write the list as (a, b)
                    /a in (x]                   ; write the list as (a, b)
                    /a in (x=1                  ; write the list as (a, b)
                    /a in {x, y}                ; write the list as (a, b)
                    /a in x, y                  ; write the list as (a, b)
                    /a in ("C:\\dir")           ; must be a JSON string
                    """)
    void theErrorHasTheRemedy(String text, String remedy) {
        assertThatThrownBy(() -> parse(text))
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining(remedy);
    }

    @Test
    void aListHasALimit() {
        assertThatThrownBy(() ->
                        parse("key in (" + String.join(",", Collections.nCopies(1_001, "a")) + ")"))
                .hasMessageContaining("1001 values, but the limit is 1000");
    }

    private static String written(String text, Random random) {
        if (text.matches("[^\\s,()\\[\\]<\"]+") && random.nextBoolean()) {
            return text;
        }
        return text.contains("'") || random.nextBoolean() ? quoted(text) : "'" + text + "'";
    }

    private static String quoted(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    private static Condition parse(String text) {
        return ConditionParser.parse("filter", text);
    }
}
