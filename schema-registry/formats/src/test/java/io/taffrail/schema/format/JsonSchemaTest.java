package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {

    private static final String ORDER =
            """
            {"type": "object", "required": ["id"], "properties": {
              "id": {"type": "integer"}, "note": {"type": ["string", "null"], "maxLength": 5},
              "items": {"type": "array", "items": {"type": "object", "properties": {"price": {"type": "number", "minimum": 0}}}}}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ^\\\\p{Uppercase_Letter}\\\\p{Letter}*$ | Ærø | ærø
                    ^\\\\P{General_Category=Decimal_Number}$ | a | ٣
                    ^\\\\p{Script=Greek}\\\\p{Alphabetic}$ | λx | xλ
                    ^\\\\u{1F600}$ | 😀 | u
                    """)
    void patternsUseTheUnicodeEscapesOfJavaScript(String pattern, String valid, String invalid)
            throws Exception {
        ParsedSchema schema = parse("{\"type\": \"string\", \"pattern\": \"" + pattern + "\"}");
        assertThat(encode(schema, "\"" + valid + "\"")).isNotEmpty();
        assertThatThrownBy(() -> encode(schema, "\"" + invalid + "\""))
                .isInstanceOf(SchemaViolation.class);
    }

    @Test
    void anEncodedRecordIsValidatedButStillDecoded() throws Exception {
        RecordCodec codec =
                SchemaParser.parse(SchemaSource.of(SchemaType.JSON, "{\"maximum\":10}")).codec();
        byte[] record = {'9', '0'};

        assertThatThrownBy(() -> codec.validate(record, 0, 2)).hasMessageContaining("10");
        assertThat(codec.decode(record, 0, 2, RecordCodec.Unions.PLAIN)).isEqualTo(record);
    }

    @Test
    void theTextIsMinimizedAndKeepsItsOrder() throws InvalidSchema {
        ParsedSchema schema =
                parse("{ \"type\": \"number\",\n \"maximum\": 1.50, \"minimum\": 1e0 }");
        assertThat(schema.text())
                .isEqualTo("{\"type\":\"number\",\"maximum\":1.50,\"minimum\":1e0}");
        assertThat(schema.normalized().text())
                .isEqualTo(
                        parse("{\"minimum\": 1e0, \"maximum\": 1.50, \"type\": \"number\"}")
                                .normalized()
                                .text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"type": "strnig"} | type is "strnig"
                    {"properties": {"a": {"minLength": -1}}} | properties.a.minLength is -1
                    {"type": "object" | line 1
                    [] | must be a JSON object
                    {"$ref": "money.json"} | money.json
                    {"$ref": "classpath:logback.xml"} | classpath:logback.xml
                    {"pattern": "(a"} | pattern
                    """)
    void anInvalidSchemaIsRejectedWithItsPosition(String schema, String message) {
        assertThatThrownBy(() -> parse(schema))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining(message);
    }

    @Test
    void nothingIsFetchedOrReadFromFiles(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("money.json"), "{}");
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    requests.incrementAndGet();
                    exchange.sendResponseHeaders(404, -1);
                    exchange.close();
                });
        server.start();
        try {
            String remote = "http://127.0.0.1:" + server.getAddress().getPort() + "/money.json";
            for (String address : List.of(remote, file.toUri().toString())) {
                assertThatThrownBy(() -> parse("{\"$ref\": \"" + address + "\"}"))
                        .isInstanceOf(InvalidSchema.class)
                        .hasMessageContaining("among its references");
                assertThat(parse("{\"$schema\": \"" + address + "\"}").text()).contains(address);
            }
            assertThat(requests).hasValue(0);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "https://taffrail.example/schemas/order.json",
                "order.json",
                "/v1/order.json",
                "v1/order",
                "urn:shop:order"
            })
    void aSchemaUsesItsReferencesAndNothingElse(String id) throws Exception {
        String order =
                "{\"$schema\": \"http://json-schema.org/draft-07/schema#\", "
                        + (id.isEmpty() ? "" : "\"$id\": \"" + id + "\", ")
                        + "\"properties\": {\"price\": {\"$ref\": \"money.json#/definitions/cents\"}}}";
        SchemaSource source =
                new SchemaSource(
                        SchemaType.JSON,
                        order,
                        List.of(
                                new NamedText("number.json", "{\"type\": \"integer\"}"),
                                new NamedText(
                                        "money.json",
                                        "{\"$id\": \"money.json\", \"definitions\": {\"cents\": {\"$ref\": \"number.json\"}}}")));
        ParsedSchema schema = SchemaParser.parse(source);
        assertThat(encode(schema, "{\"price\": 5}")).isNotEmpty();
        assertThatThrownBy(() -> encode(schema, "{\"price\": 5.5}"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("price is 5.5");
        ParsedSchema wider = parse("{\"properties\": {\"price\": {\"type\": \"number\"}}}");
        assertThat(wider.incompatibilitiesWith(schema)).isEmpty();
        assertThat(schema.incompatibilitiesWith(wider)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {} | id
                    {"id": "x"} | id is "x": string found, integer expected
                    {"id": 1, "note": "too long"} | note is "too long"
                    {"id": 1, "items": [{"price": 1}, {"price": -1}]} | items[1].price is -1
                    [] | array found, object expected
                    {"id": | line 1
                    `` | missing
                    {"id": 1e999999999} | id
                    """)
    void aRecordIsValidatedAndItsViolationsAreReported(String record, String message)
            throws Exception {
        ParsedSchema schema = parse(ORDER);
        assertThatThrownBy(() -> encode(schema, record))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    http://json-schema.org/draft-04/schema# | "minimum": 5, "exclusiveMinimum": true | 5.5 | 5
                    http://json-schema.org/draft-06/schema# | "const": 5 | 5 | 6
                    http://json-schema.org/draft-07/schema# | "if": {"minimum": 5}, "then": {"multipleOf": 5} | 10 | 7
                    https://json-schema.org/draft/2019-09/schema | "items": {"$recursiveRef": "#"}, "type": ["array", "null"] | [[null]] | [[1]]
                    https://json-schema.org/draft/2020-12/schema | "prefixItems": [{"type": "string"}], "items": false | ["a"] | ["a", 1]
                    https://taffrail.example/own-dialect | "const": 5 | 5 | 6
                    """)
    void allDraftsAreSupported(String draft, String rules, String fitting, String other)
            throws Exception {
        ParsedSchema schema = parse("{\"$schema\": \"" + draft + "\", " + rules + "}");
        assertThat(encode(schema, fitting)).asString(UTF_8).isEqualTo(fitting);
        assertThatThrownBy(() -> encode(schema, other)).isInstanceOf(SchemaViolation.class);
        assertThat(schema.incompatibilitiesWith(schema.normalized())).isEmpty();
    }

    @Test
    void aRecordIsTheJsonItself() throws Exception {
        RecordCodec codec = parse(ORDER).codec();
        byte[] json = "x{\"id\": 1,\n \"more\": 1.50}".getBytes(UTF_8);
        byte[] record = codec.encode(json, 1, json.length, 5);
        assertThat(new String(record, UTF_8))
                .isEqualTo("\0".repeat(5) + "{\"id\":1,\"more\":1.50}");
        assertThat(codec.decode(record, 5, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo("{\"id\":1,\"more\":1.50}");
        assertThatThrownBy(() -> codec.decode(new byte[] {1}, 0, 1, Unions.PLAIN))
                .isInstanceOf(SchemaViolation.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"^(?!x)(a+)+$", "^(a|a)*(?=b)$", "((a{900}){900}){900}b", "(a*)*b"})
    void patternMatchingHasATimeLimit(String pattern) throws Exception {
        ParsedSchema schema = parse("{\"type\": \"string\", \"pattern\": \"" + pattern + "\"}");
        assertThatThrownBy(() -> encode(schema, "\"" + "a".repeat(50_000) + "!\""))
                .isInstanceOf(SchemaViolation.class);
    }

    @Test
    void deepAndRecursiveSchemasAndRecordsAreLimited() throws Exception {
        assertThatThrownBy(() -> parse("{\"not\":".repeat(100_000)))
                .isInstanceOf(InvalidSchema.class);
        ParsedSchema deep =
                parse(
                        "{\"properties\":{\"a\":".repeat(180)
                                + "{\"type\":\"integer\"}"
                                + "}}".repeat(180));
        assertThat(deep.incompatibilitiesWith(parse("{}"))).isNotEmpty();
        ParsedSchema itself = parse("{\"$ref\": \"#\"}");
        assertThatThrownBy(() -> encode(itself, "1")).isInstanceOf(SchemaViolation.class);
        assertThat(itself.incompatibilitiesWith(itself)).isEmpty();
        ParsedSchema manyWays =
                parse(
                        "{\"anyOf\": [{\"items\": {\"$ref\": \"#\"}, \"type\": \"array\"}, {\"items\": {\"$ref\": \"#\"}, \"type\": \"array\"}]}");
        assertThatThrownBy(() -> encode(manyWays, "[".repeat(60) + "1" + "]".repeat(60)))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("too many steps");
        assertThat(manyWays.incompatibilitiesWith(manyWays)).isEmpty();
    }

    @Test
    void repeatedlyReferencedDefinitionsDoNotExpandWithoutLimit() throws Exception {
        for (String keyword : List.of("anyOf", "allOf", "oneOf")) {
            StringBuilder definitions =
                    new StringBuilder("\"a0\": {\"not\": {\"type\": \"string\"}}");
            for (int i = 1; i <= 60; i++) {
                String before = "{\"$ref\": \"#/definitions/a" + (i - 1) + "\"}";
                definitions
                        .append(", \"a")
                        .append(i)
                        .append("\": {\"")
                        .append(keyword)
                        .append("\": [")
                        .append(before)
                        .append(", {\"not\": ")
                        .append(before)
                        .append("}]}");
            }
            ParsedSchema schema =
                    parse(
                            "{\"$ref\": \"#/definitions/a60\", \"definitions\": {"
                                    + definitions
                                    + "}}");
            assertThat(schema.incompatibilitiesWith(parse("{\"enum\": [1, [[1]], \"x\"]}")))
                    .isNotNull();
            assertThat(parse("{\"type\": \"integer\"}").incompatibilitiesWith(schema)).isNotEmpty();
            try {
                encode(schema, "1");
            } catch (SchemaViolation e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }

    private static byte[] encode(ParsedSchema schema, String json) throws SchemaViolation {
        byte[] bytes = json.getBytes(UTF_8);
        return schema.codec().encode(bytes, 0, bytes.length, 0);
    }

    private static ParsedSchema parse(String text) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.JSON, text));
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop.example/order.json",
        "https://shop.example/billing/order.json",
        "order.json",
        "billing/order.json"
    })
    void referencesWithSimilarNamesStayDistinct(String id) throws Exception {
        String text =
                "{'$id':'%s','properties':{'a':{'$ref':'id.json'},'b':{'$ref':'billing/id.json'}}}"
                        .formatted(id)
                        .replace('\'', '"');
        ParsedSchema schema =
                SchemaParser.parse(
                        new SchemaSource(
                                SchemaType.JSON,
                                text,
                                List.of(
                                        new SchemaSource.NamedText(
                                                "id.json", "{\"type\":\"string\"}"),
                                        new SchemaSource.NamedText(
                                                "billing/id.json", "{\"type\":\"integer\"}"))));

        assertThat(encode(schema, "{\"a\":\"x\",\"b\":7}")).isNotEmpty();
        assertThatThrownBy(() -> encode(schema, "{\"b\":\"x\"}"))
                .isInstanceOf(SchemaViolation.class);
        assertThatThrownBy(() -> encode(schema, "{\"a\":7}")).isInstanceOf(SchemaViolation.class);
    }

    @Test
    void aRepeatedFieldIsRejectedAtAnyDepth() throws Exception {
        ParsedSchema schema = SchemaParser.parse(SchemaSource.of(SchemaType.JSON, "{}"));

        assertThatThrownBy(() -> encode(schema, "[{\"total\":90,\"total\":1}]"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("total");
    }
}
