package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroCodecTest {

    @Test
    void datesAndTimesAreDisplayedAsTheyAreWritten() throws Exception {
        String schema =
                """
                {"type":"record","name":"R","fields":[
                 {"name":"a","type":["null",{"type":"int","logicalType":"date"}]},
                 {"name":"b","type":{"type":"int","logicalType":"time-millis"}},
                 {"name":"c","type":{"type":"long","logicalType":"timestamp-micros"}},
                 {"name":"d","type":{"type":"long","logicalType":"local-timestamp-nanos"}}]}
                """;
        RecordCodec codec = SchemaParser.parse(SchemaSource.of(SchemaType.AVRO, schema)).codec();
        byte[] json =
                """
                {"a":"2026-12-25","b":"09:30:00.5","c":"1969-12-31T23:59:59.000001Z","d":"2026-01-31T12:30:00"}\
                """
                        .getBytes(StandardCharsets.UTF_8);
        byte[] record = codec.encode(json, 0, json.length, 0);

        assertThat(codec.display(record, 0, record.length)).isEqualTo(json);
    }

    private static final String ORDER =
            """
            {"type": "record", "name": "shop.Order", "fields": [
              {"name": "id", "type": "long"},
              {"name": "customer", "type": "string"},
              {"name": "status", "type": {"type": "enum", "name": "Status", "symbols": ["NEW", "PAID"]}, "default": "NEW"},
              {"name": "note", "type": ["null", "string"], "default": null},
              {"name": "items", "type": {"type": "array", "items": {"type": "record", "name": "Item", "fields": [
                 {"name": "name", "type": "string"}, {"name": "price", "type": "double"}]}}, "default": []},
              {"name": "tags", "type": {"type": "map", "values": "int"}, "default": {}}]}
            """;

    private static final String EVERYTHING =
            """
            {"type": "record", "name": "ns.All", "fields": [
              {"name": "n", "type": "null"}, {"name": "b", "type": "boolean"}, {"name": "i", "type": "int"},
              {"name": "l", "type": "long"}, {"name": "f", "type": "float"}, {"name": "d", "type": "double"},
              {"name": "s", "type": "string"}, {"name": "y", "type": "bytes"},
              {"name": "x", "type": {"type": "fixed", "name": "Four", "size": 4}},
              {"name": "e", "type": {"type": "enum", "name": "E", "symbols": ["A", "B", "C"]}},
              {"name": "a", "type": {"type": "array", "items": ["null", "int", "string", "All"]}},
              {"name": "m", "type": {"type": "map", "values": {"type": "array", "items": "float"}}},
              {"name": "u", "type": ["double", "null", {"type": "map", "values": "Four"}, "E", "bytes"]}]}
            """;

    @Test
    void randomRecordsMatchAvrosOwnEncoderAndDecoder() throws Exception {
        long seed = Long.getLong("seed", 28);
        Schema schema = new Schema.Parser().parse(EVERYTHING);
        RecordCodec codec = codec(EVERYTHING);
        for (Object value : new RandomData(schema, 300, seed)) {
            byte[] binary = write(schema, value, false);
            byte[] json = write(schema, value, true);
            String tagged = decode(codec, binary, Unions.TAGGED);
            assertThat(tagged).as("seed %d", seed).isEqualTo(new String(json, UTF_8));
            assertThat(codec.encode(json, 0, json.length, 0)).as(tagged).isEqualTo(binary);
        }
    }

    private static byte[] write(Schema schema, Object value, boolean isJson) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Encoder encoder =
                isJson
                        ? EncoderFactory.get().jsonEncoder(schema, out)
                        : EncoderFactory.get().binaryEncoder(out, null);
        new GenericDatumWriter<>(schema).write(value, encoder);
        encoder.flush();
        return out.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"id": 1, "customer": "Ada"} | {"id":1,"customer":"Ada","status":"NEW","note":null,"items":[],"tags":{}}
                    {"tags": {"a": 1}, "customer": "Zoë", "note": "x", "id": 1} | {"id":1,"customer":"Zoë","status":"NEW","note":"x","items":[],"tags":{"a":1}}
                    {"id": 1, "customer": "", "note": {"string": "x"}, "status": "PAID"} | {"id":1,"customer":"","status":"PAID","note":"x","items":[],"tags":{}}
                    {"items": [{"price": 1, "name": "a"}, {"name": "b", "price": 2.5}], "id": 1, "customer": "A"} | {"id":1,"customer":"A","status":"NEW","note":null,"items":[{"name":"a","price":1.0},{"name":"b","price":2.5}],"tags":{}}
                    """)
    void plainJsonMayHaveAnyOrderAndOmitDefaults(String given, String shown) throws Exception {
        RecordCodec codec = codec(ORDER);
        byte[] json = ("xx" + given).getBytes(UTF_8);
        byte[] record = codec.encode(json, 2, json.length, 5);
        assertThat(Arrays.copyOf(record, 5)).containsOnly(0);
        assertThat(codec.decode(record, 5, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(shown);
        Schema schema = new Schema.Parser().parse(ORDER);
        Object read =
                new GenericDatumReader<>(schema)
                        .read(
                                null,
                                DecoderFactory.get()
                                        .binaryDecoder(record, 5, record.length - 5, null));
        assertThat(write(schema, read, false))
                .isEqualTo(Arrays.copyOfRange(record, 5, record.length));
    }

    @Test
    void aRecordOfBytesIsTheBytesThemselves() throws Exception {
        RecordCodec codec = codec("\"bytes\"");
        assertThat(encode(codec, "\"a\u00ff\"")).containsExactly('a', 0xff);
        assertThat(decode(codec, new byte[] {'a', (byte) 0xff}, Unions.PLAIN))
                .isEqualTo("\"a\u00ff\"");
        assertThat(decode(codec, new byte[0], Unions.PLAIN)).isEqualTo("\"\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"id": 1} | customer is missing: expected a string
                    {"id": "1", "customer": "A"} | id is "1": expected an integer from -9223372036854775808 to 9223372036854775807
                    {"id": 9223372036854775808, "customer": "A"} | id is 9223372036854775808: expected an integer from -9223372036854775808 to 9223372036854775807
                    {"id": 1, "customer": "A", "colour": 1} | colour is unknown: expected one of id, customer, status, note, items, tags (of record Order)
                    {"id": 1, "id": 2, "customer": "A"} | id is specified twice: expected it once
                    {"id": 1, "customer": "A", "status": "GONE"} | status is "GONE": expected one of NEW, PAID
                    {"id": 1, "customer": "A", "note": 5} | note is 5: expected a string
                    {"id": 1, "customer": "A", "items": [{"name": "a", "price": 1}, {"name": "b", "price": "c"}]} | items[1].price is "c": expected a number
                    {"id": 1, "customer": "A", "tags": {"k": 2147483648}} | tags.k is 2147483648: expected an integer from -2147483648 to 2147483647
                    [] | the record is an array: expected an object with the fields of Order
                    `` | the record is missing: expected an object with the fields of Order
                    {"id": 1, "customer": "A"} 2 | the record is followed by more JSON: expected one record
                    """)
    void aViolationIsReportedWithItsPath(String json, String message) {
        assertThatThrownBy(() -> encode(codec(ORDER), json))
                .isInstanceOf(SchemaViolation.class)
                .hasMessage(message);
    }

    @Test
    void invalidJsonIsRejectedWithItsPosition() {
        assertThatThrownBy(() -> encode(codec(ORDER), "{\"id\": 1,\n oops"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("line 2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"type": "int", "logicalType": "date"} | "1970-01-11" | 10 | 10
                    {"type": "int", "logicalType": "date"} | 10 | 10 | 10
                    {"type": "int", "logicalType": "time-millis"} | "00:00:01" | 1000 | 1000
                    {"type": "long", "logicalType": "timestamp-millis"} | "1970-01-01T01:00:00.5+01:00" | 500 | 500
                    {"type": "long", "logicalType": "timestamp-micros"} | "1969-12-31T23:59:59.999999Z" | -1 | -1
                    {"type": "long", "logicalType": "local-timestamp-millis"} | "1970-01-01T00:00:02" | 2000 | 2000
                    {"type": "bytes", "logicalType": "decimal", "precision": 6, "scale": 2} | 12.5 | 12.50 | "\\u0004â"
                    {"type": "bytes", "logicalType": "decimal", "precision": 6, "scale": 2} | "-0.01" | -0.01 | "ÿ"
                    {"type": "fixed", "name": "D", "size": 3, "logicalType": "decimal", "precision": 6, "scale": 2} | -1 | -1.00 | "ÿÿ\\u009c"
                    {"type": "string", "logicalType": "uuid"} | "123e4567-e89b-12d3-a456-426614174000" | "123e4567-e89b-12d3-a456-426614174000" | "123e4567-e89b-12d3-a456-426614174000"
                    {"type": "fixed", "name": "U", "size": 16, "logicalType": "uuid"} | "30303030-3030-3030-3030-303030303030" | "30303030-3030-3030-3030-303030303030" | "0000000000000000"
                    "double" | "NaN" | "NaN" | "NaN"
                    "float" | 3 | 3.0 | 3.0
                    "float" | 7.038531E-26 | 7.038531E-26 | 7.038531E-26
                    """)
    void logicalTypesAcceptHumanReadableForms(
            String schema, String given, String plain, String tagged) throws Exception {
        RecordCodec codec = codec(schema);
        byte[] record = encode(codec, given);
        assertThat(decode(codec, record, Unions.PLAIN)).isEqualTo(plain);
        String asAvro = tagged.replace("\\u009c", "\u009c");
        assertThat(decode(codec, record, Unions.TAGGED)).isEqualTo(asAvro);
        byte[] json = asAvro.getBytes(UTF_8);
        assertThat(codec.encode(json, 0, json.length, 0, Unions.TAGGED)).isEqualTo(record);
    }

    @Test
    void aQuotedFractionIsNeverStoredAsItsBytes() throws Exception {
        String schema =
                "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":%d,\"scale\":2}";
        byte[] json = "\"12.5\"".getBytes(UTF_8);

        RecordCodec narrow = codec(schema.formatted(6));
        byte[] record = narrow.encode(json, 0, json.length, 0, Unions.TAGGED);
        assertThat(decode(narrow, record, Unions.PLAIN)).isEqualTo("12.50");

        RecordCodec wide = codec(schema.formatted(10));
        assertThatThrownBy(() -> wide.encode(json, 0, json.length, 0, Unions.TAGGED))
                .hasMessageContaining("without quotes")
                .hasMessageContaining("8253722.13");
        for (String other : List.of("\".5\"", "\"5.\"", "\"1.e1\"", "\"12,5\"", "\"1.5 \"")) {
            byte[] text = other.getBytes(UTF_8);
            assertThatThrownBy(() -> wide.encode(text, 0, text.length, 0, Unions.TAGGED))
                    .hasMessageContaining("without quotes");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"type": "int", "logicalType": "date"} | "1970-02-30"
                    {"type": "int", "logicalType": "date"} | "+999999999-01-01"
                    {"type": "long", "logicalType": "timestamp-nanos"} | "9999-01-01T00:00:00Z"
                    {"type": "long", "logicalType": "timestamp-millis"} | "1970-01-01T00:00:00"
                    {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2} | 123
                    {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2} | 0.001
                    {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2} | 1e999999999
                    {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2} | "1e-999999999"
                    {"type": "string", "logicalType": "uuid"} | "123"
                    {"type": "fixed", "name": "F", "size": 2} | "abc"
                    "bytes" | "€"
                    "float" | 1e39
                    "double" | 1e999
                    "int" | 1.5
                    {"type": "long", "logicalType": "timestamp-millis"} | "1970-01-01T00:00:00.0005Z"
                    {"type": "int", "logicalType": "time-millis"} | "00:00:00.0005"
                    {"type": "string", "logicalType": "uuid"} | "123e456-7e89b-12d3-a456-426614174000"
                    "string" | "a\\ud800"
                    [{"type": "record", "name": "A", "fields": []}, {"type": "record", "name": "B", "fields": []}] | {}
                    """)
    void valuesOutsideTheirTypesRangeAreRejected(String schema, String given) throws Exception {
        RecordCodec codec = codec(schema);
        assertThatThrownBy(() -> encode(codec, given))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageStartingWith("the record is ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ["int", "long", "double", "string"] | 5 | {"int":5}
                    ["int", "long", "double", "string"] | 5000000000 | {"long":5000000000}
                    ["int", "long", "double", "string"] | 5.5 | {"double":5.5}
                    ["int", "long", "double", "string"] | {"double": 5} | {"double":5.0}
                    ["bytes", "string"] | "x" | {"string":"x"}
                    ["string", {"type": "enum", "name": "E", "symbols": ["A"]}] | "A" | {"E":"A"}
                    ["string", {"type": "long", "logicalType": "timestamp-millis"}] | "1970-01-01T00:00:00Z" | {"string":"1970-01-01T00:00:00Z"}
                    ["null", "string", {"type": "map", "values": "int"}] | {"string": 1} | {"map":{"string":1}}
                    ["null", "string", {"type": "map", "values": "int"}] | {"string": "x"} | {"string":"x"}
                    ["null", {"type": "map", "values": "int"}] | {"map": 1} | {"map":{"map":1}}
                    ["null", {"type": "map", "values": "int"}] | {"map": {"a": 1}} | {"map":{"a":1}}
                    ["null", {"type": "map", "values": "int"}] | {} | {"map":{}}
                    [{"type": "record", "name": "A", "fields": [{"name": "x", "type": "int"}]}, {"type": "record", "name": "B", "fields": [{"name": "x", "type": "string"}]}] | {"x": "1"} | {"B":{"x":"1"}}
                    [{"type": "record", "name": "A", "fields": [{"name": "x", "type": "int"}]}, {"type": "record", "name": "B", "fields": [{"name": "x", "type": "int"}, {"name": "y", "type": "int"}]}] | {"y": 2, "x": 1} | {"B":{"x":1,"y":2}}
                    [{"type": "record", "name": "A", "fields": [{"name": "x", "type": "int"}]}, {"type": "map", "values": "int"}] | {"z": 1} | {"map":{"z":1}}
                    """)
    void unionsSelectTheBestMatchingBranch(String schema, String given, String tagged)
            throws Exception {
        RecordCodec codec = codec(schema);
        assertThat(decode(codec, encode(codec, given), Unions.TAGGED)).isEqualTo(tagged);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ["null", "string"] | {"string":"x"} | "x"
                    ["int", "string"] | {"string":"5"} | "5"
                    ["int", "long"] | {"int":5} | 5
                    [{"type": "bytes", "logicalType": "decimal", "precision": 4}, "double"] | {"double":-0.0} | -0.0
                    ["int", "long"] | {"long":5} | {"long":5}
                    ["int", "long"] | {"long":5000000000} | 5000000000
                    ["string", "bytes"] | {"bytes":"x"} | {"bytes":"x"}
                    ["string", "double"] | {"double":"NaN"} | {"double":"NaN"}
                    ["null", "string", {"type": "map", "values": "string"}] | {"map":{"string":"x"}} | {"map":{"string":"x"}}
                    ["null", "string", {"type": "map", "values": "string"}] | {"map":{"a":"x"}} | {"a":"x"}
                    [{"type": "record", "name": "A", "fields": []}, {"type": "record", "name": "B", "fields": []}] | {"A":{}} | {"A":{}}
                    [{"type": "record", "name": "A", "fields": [{"name": "x", "type": "int", "default": 0}]}, {"type": "record", "name": "B", "fields": []}] | {"B":{}} | {}
                    """)
    void plainJsonNamesABranchOnlyWhereTheValueIsAmbiguous(
            String schema, String tagged, String plain) throws Exception {
        RecordCodec codec = codec(schema);
        byte[] record = encode(codec, tagged);
        assertThat(decode(codec, record, Unions.PLAIN)).isEqualTo(plain);
        assertThat(encode(codec, plain)).isEqualTo(record);
    }

    @Test
    void smallInputCannotExhaustTheHeapOrTheStack() throws Exception {
        byte[] manyNulls = {
            (byte) 0xfe, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0xf, 0
        };
        for (String item :
                new String[] {
                    "\"null\"", "{\"type\": \"record\", \"name\": \"R\", \"fields\": []}"
                }) {
            assertViolation(
                    codec("{\"type\": \"array\", \"items\": " + item + "}"),
                    manyNulls,
                    "without bytes");
        }
        assertViolation(codec("\"string\""), manyNulls, "are left");
        assertViolation(
                codec("{\"type\": \"array\", \"items\": \"bytes\"}"), new byte[] {2, 3}, "[0]");
        assertViolation(codec("\"int\""), new byte[] {0, 0}, "followed by");
        assertViolation(codec("\"double\""), new byte[7], "truncated");
        String list =
                "{\"type\": \"record\", \"name\": \"L\", \"fields\": [{\"name\": \"next\", \"type\": [\"null\", \"L\"]}]}";
        byte[] deep = new byte[100_000];
        Arrays.fill(deep, (byte) 2);
        assertViolation(codec(list), deep, "levels deep");
        assertThatThrownBy(() ->
                        encode(codec(list), "{\"next\":".repeat(300) + "null" + "}".repeat(300)))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("levels deep");
        assertThatThrownBy(() -> encode(codec(list), "{\"next\":".repeat(100_000)))
                .isInstanceOf(SchemaViolation.class);
        String large = "x".repeat(100_000);
        RecordCodec greedy =
                codec(
                        "{\"type\": \"array\", \"items\": {\"type\": \"record\", \"name\": \"R\", \"fields\":"
                                + " [{\"name\": \"a\", \"type\": \"string\", \"default\": \""
                                + large
                                + "\"}]}}");
        assertThatThrownBy(() -> encode(greedy, "[" + "{},".repeat(1_000) + "{}]"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("with all defaults");
    }

    @Test
    void arbitraryBytesAreDecodedOrRejected() throws Exception {
        long seed = Long.getLong("seed", 28);
        Random random = new Random(seed);
        Schema schema = new Schema.Parser().parse(EVERYTHING);
        RecordCodec codec = codec(EVERYTHING);
        int read = 0;
        for (Object value : new RandomData(schema, 500, seed)) {
            byte[] binary = write(schema, value, false);
            byte[] json = write(schema, value, true);
            for (int i = 0; i < 1 + random.nextInt(3); i++) {
                binary[random.nextInt(binary.length)] = (byte) random.nextInt();
                json[random.nextInt(json.length)] = (byte) random.nextInt();
            }
            try {
                codec.decode(binary, 0, binary.length, Unions.PLAIN);
                read++;
            } catch (SchemaViolation e) {
                assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
            }
            try {
                codec.encode(json, 0, json.length, 0);
            } catch (SchemaViolation e) {
                assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
            }
        }
        assertThat(read).isPositive();
    }

    private static void assertViolation(RecordCodec codec, byte[] record, String message) {
        assertThatThrownBy(() -> codec.decode(record, 0, record.length, Unions.PLAIN))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining(message);
    }

    private static byte[] encode(RecordCodec codec, String json) throws SchemaViolation {
        byte[] bytes = json.getBytes(UTF_8);
        return codec.encode(bytes, 0, bytes.length, 0);
    }

    private static String decode(RecordCodec codec, byte[] record, Unions unions)
            throws SchemaViolation {
        return new String(codec.decode(record, 0, record.length, unions), UTF_8);
    }

    private static RecordCodec codec(String schema) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.AVRO, schema)).codec();
    }
}
