package io.taffrail.schema.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.schema.SchemaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Avro's rules of schema resolution, in both directions. */
class AvroCompatibilityTest {

    private static final String NAMED = "\"type\": \"record\", \"name\": \"R\", \"fields\": ";

    @ParameterizedTest(name = "{0}: {1} / {2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            useHeadersInDisplayName = false,
            textBlock =
                    """
                    the same type | "int" | "int" | yes | yes
                    long reads int | "long" | "int" | yes | no
                    float reads int | "float" | "int" | yes | no
                    double reads int | "double" | "int" | yes | no
                    float reads long | "float" | "long" | yes | no
                    double reads long | "double" | "long" | yes | no
                    double reads float | "double" | "float" | yes | no
                    string and bytes read each other | "string" | "bytes" | yes | yes
                    boolean is no number | "boolean" | "int" | no | no
                    a number is no string | "string" | "int" | no | no
                    null is only null | "null" | "string" | no | no
                    a logical type is the type beneath | "long" | {"type": "long", "logicalType": "timestamp-millis"} | yes | yes
                    items are promoted | {"type": "array", "items": "long"} | {"type": "array", "items": "int"} | yes | no
                    values are promoted | {"type": "map", "values": "double"} | {"type": "map", "values": "float"} | yes | no
                    an array is no map | {"type": "array", "items": "int"} | {"type": "map", "values": "int"} | no | no
                    an enum with more symbols | {"type": "enum", "name": "E", "symbols": ["A", "B"]} | {"type": "enum", "name": "E", "symbols": ["A"]} | yes | no
                    an enum with a default | {"type": "enum", "name": "E", "symbols": ["A"], "default": "A"} | {"type": "enum", "name": "E", "symbols": ["A", "B"]} | yes | yes
                    symbols in another order | {"type": "enum", "name": "E", "symbols": ["A", "B"]} | {"type": "enum", "name": "E", "symbols": ["B", "A"]} | yes | yes
                    enums with other names | {"type": "enum", "name": "E", "symbols": ["A"]} | {"type": "enum", "name": "F", "symbols": ["A"]} | no | no
                    an enum in another namespace | {"type": "enum", "name": "a.E", "symbols": ["A"]} | {"type": "enum", "name": "b.E", "symbols": ["A"]} | yes | yes
                    an enum with an alias | {"type": "enum", "name": "E", "aliases": ["F"], "symbols": ["A"]} | {"type": "enum", "name": "F", "symbols": ["A"]} | yes | no
                    an enum is no string | {"type": "enum", "name": "E", "symbols": ["A"]} | "string" | no | no
                    fixed of the same size | {"type": "fixed", "name": "F", "size": 4} | {"type": "fixed", "name": "F", "size": 4} | yes | yes
                    fixed of another size | {"type": "fixed", "name": "F", "size": 4} | {"type": "fixed", "name": "F", "size": 8} | no | no
                    fixed with another name | {"type": "fixed", "name": "F", "size": 4} | {"type": "fixed", "name": "G", "size": 4} | no | no
                    fixed with an alias | {"type": "fixed", "name": "F", "aliases": ["G"], "size": 4} | {"type": "fixed", "name": "G", "size": 4} | yes | no
                    fixed is not bytes | {"type": "fixed", "name": "F", "size": 4} | "bytes" | no | no
                    a union reads its types | ["null", "int"] | "int" | yes | no
                    a union reads what can be promoted | ["null", "long"] | "int" | yes | no
                    a union does not read others | ["null", "int"] | "string" | no | no
                    a wider union | ["null", "int", "string"] | ["null", "int"] | yes | no
                    a union in another order | ["int", "string"] | ["string", "int"] | yes | yes
                    a union of one type | ["int"] | "int" | yes | yes
                    a type reads a union that it covers | "double" | ["int", "float"] | yes | no
                    a union of records | ["null", {"type": "record", "name": "R", "fields": []}] | {"type": "record", "name": "R", "fields": []} | yes | no
                    """)
    void typeCompatibilityFollowsTheResolutionRules(
            String why, String one, String other, String reads, String isRead) {
        assertThat(reads(one, other)).as("%s reads %s", one, other).isEqualTo(reads);
        assertThat(reads(other, one)).as("%s reads %s", other, one).isEqualTo(isRead);
    }

    @ParameterizedTest(name = "{0}: {1} / {2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a new field with a default | {"name": "a", "type": "int", "default": 1} | | yes | yes
                    a new field without one | {"name": "a", "type": "int"} | | no | yes
                    a new field that may be null, without a default | {"name": "a", "type": ["null", "int"]} | | no | yes
                    a new enum whose default is not the field's | {"name": "a", "type": {"type": "enum", "name": "E", "symbols": ["A"], "default": "A"}} | | no | yes
                    a wider field | {"name": "a", "type": "long"} | {"name": "a", "type": "int"} | yes | no
                    a field that may now be null | {"name": "a", "type": ["null", "int"]} | {"name": "a", "type": "int"} | yes | no
                    a field of another type | {"name": "a", "type": "int"} | {"name": "a", "type": "string"} | no | no
                    a renamed field | {"name": "a", "type": "int"} | {"name": "b", "type": "int"} | no | no
                    a renamed field with defaults | {"name": "a", "type": "int", "default": 0} | {"name": "b", "type": "int", "default": 0} | yes | yes
                    a renamed field with an alias | {"name": "a", "type": "int", "aliases": ["b"]} | {"name": "b", "type": "int"} | yes | no
                    other documentation | {"name": "a", "type": "int", "doc": "one"} | {"name": "a", "type": "int", "doc": "two", "x": 1} | yes | yes
                    another default | {"name": "a", "type": "int", "default": 1} | {"name": "a", "type": "int", "default": 2} | yes | yes
                    fields in another order | {"name": "a", "type": "int"}, {"name": "b", "type": "int"} | {"name": "b", "type": "int"}, {"name": "a", "type": "int"} | yes | yes
                    a list of itself | {"name": "next", "type": ["null", "R"]} | {"name": "next", "type": ["null", "R"]} | yes | yes
                    a record within | {"name": "a", "type": {"type": "record", "name": "I", "fields": [{"name": "x", "type": "int"}]}} | {"name": "a", "type": {"type": "record", "name": "I", "fields": []}} | no | yes
                    """)
    void recordCompatibilityFollowsTheResolutionRules(
            String why, String one, String other, String reads, String isRead) {
        String first = "{" + NAMED + "[" + one + "]}";
        String second = "{" + NAMED + "[" + (other == null ? "" : other) + "]}";
        assertThat(reads(first, second)).as("%s reads %s", one, other).isEqualTo(reads);
        assertThat(reads(second, first)).as("%s reads %s", other, one).isEqualTo(isRead);
    }

    @Test
    void recordsNeedTheSameNameOrAnAlias() {
        String other = "{\"type\": \"record\", \"name\": \"ns.S\", \"fields\": []}";
        assertThat(reads("{" + NAMED + "[]}", other)).isEqualTo("no");
        assertThat(reads("{\"aliases\": [\"ns.S\"], " + NAMED + "[]}", other)).isEqualTo("yes");
    }

    @Test
    void anIncompatibilityNamesTheFieldAndBothSides() throws InvalidSchema {
        String inner =
                "{\"type\": \"array\", \"items\": {\"type\": \"record\", \"name\": \"I\", \"fields\": [%s]}}";
        String price = "{\"name\": \"price\", \"type\": \"%s\"}";
        ParsedSchema reader = record("items", inner.formatted(price.formatted("int")));
        ParsedSchema writer = record("items", inner.formatted(price.formatted("string")));
        assertThat(reader.incompatibilitiesWith(writer))
                .containsExactly(
                        "items[].price (/fields/0/type/items/fields/0/type):"
                                + " the reader has int, the writer string");
        assertThat(reader.incompatibilitiesWith(record("items", inner.formatted(""))))
                .containsExactly(
                        "items[].price (/fields/0/type/items/fields/0): the reader's field price has no default and"
                                + " is missing from the writer: add a default");
        assertThat(
                        record("a", "[\"null\", \"int\"]")
                                .incompatibilitiesWith(record("a", "[\"null\", \"string\"]")))
                .containsExactly(
                        "a (/fields/0/type/1): the reader has the union [null, int], which does not include the"
                                + " writer's string");
    }

    private static ParsedSchema record(String field, String type) throws InvalidSchema {
        return avro("{" + NAMED + "[{\"name\": \"" + field + "\", \"type\": " + type + "}]}");
    }

    private static String reads(String reader, String writer) {
        try {
            return avro(reader).incompatibilitiesWith(avro(writer)).isEmpty() ? "yes" : "no";
        } catch (InvalidSchema e) {
            throw new AssertionError(reader + " or " + writer, e);
        }
    }

    private static ParsedSchema avro(String text) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.AVRO, text));
    }
}
