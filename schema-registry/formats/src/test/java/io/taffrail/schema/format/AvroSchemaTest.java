package io.taffrail.schema.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvroSchemaTest {

    private static final String MONEY =
            """
            {"type": "record", "name": "shop.Money", "fields": [{"name": "cents", "type": "long"}]}
            """;

    @Test
    void keepsDocumentationDefaultsAliasesAndProperties() throws InvalidSchema {
        ParsedSchema schema =
                parse(
                        """
                        { "fields": [ {"name": "a", "doc": "d", "default": 1.50, "type": "double", "aliases": ["b"], "unit": "m"} ],
                          "owner": {"team": 1}, "name": "R", "namespace": "ns", "type": "record", "doc": "whole" }
                        """);
        assertThat(schema.text())
                .isEqualTo(
                        "{\"type\":\"record\",\"name\":\"R\",\"namespace\":\"ns\",\"doc\":\"whole\","
                                + "\"fields\":[{\"name\":\"a\",\"type\":\"double\",\"doc\":\"d\","
                                + "\"default\":1.5,\"aliases\":[\"b\"],\"unit\":\"m\"}],"
                                + "\"owner\":{\"team\":1}}");
        assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
    }

    @Test
    void refersToReferencesByNameAndResolvesThemOnRequest() throws InvalidSchema {
        String order =
                """
                {"type": "record", "name": "shop.Order", "fields": [{"name": "price", "type": "Money"}]}
                """;
        ParsedSchema schema =
                SchemaParser.parse(
                        new SchemaSource(
                                SchemaType.AVRO,
                                order,
                                List.of(new NamedText("shop.Money", MONEY))));
        assertThat(schema.text()).contains("\"type\":\"Money\"").doesNotContain("cents");
        assertThat(schema.normalized().text()).isEqualTo(schema.text());
        assertThat(schema.formatted("resolved")).contains("cents");
        assertThat(parse(schema.formatted("resolved")).incompatibilitiesWith(schema)).isEmpty();
        assertThatThrownBy(() -> parse(order))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("shop.Money")
                .hasMessageContaining("add a reference");
    }

    @Test
    void aTypeWithinAReferenceCanBeUsedToo() throws InvalidSchema {
        String order =
                "{\"type\": \"record\", \"name\": \"Order\", \"fields\": [{\"name\": \"price\", \"type\": "
                        + MONEY
                        + "}]}";
        String refund =
                "{\"type\": \"record\", \"name\": \"Refund\", \"fields\": [{\"name\": \"price\", \"type\": \"shop.Money\"}]}";
        List<NamedText> references = List.of(new NamedText("Order", order));
        ParsedSchema schema =
                SchemaParser.parse(new SchemaSource(SchemaType.AVRO, refund, references));
        assertThat(
                        SchemaParser.parse(
                                        new SchemaSource(
                                                SchemaType.AVRO, schema.text(), references))
                                .text())
                .isEqualTo(schema.text());
    }

    @Test
    void theNormalizedFormHasAFixedOrder() throws InvalidSchema {
        String one =
                """
                {"type": "record", "name": "R", "aliases": ["X", "Y"], "b": 1, "a": {"d": 1, "c": 2},
                 "fields": [{"name": "f", "type": {"type": "map", "values": "int", "z": 1, "y": 2}, "default": {"aliases": 2, "a": 1}}]}
                """;
        String other =
                """
                {"type": "record", "name": "R", "a": {"c": 2, "d": 1}, "b": 1, "aliases": ["Y", "X"],
                 "fields": [{"name": "f", "default": {"a": 1, "aliases": 2}, "type": {"type": "map", "y": 2, "values": "int", "z": 1}}]}
                """;
        assertThat(parse(one).text()).isNotEqualTo(parse(other).text());
        assertThat(parse(one).normalized().text()).isEqualTo(parse(other).normalized().text());
        assertThat(parse(one).normalized().incompatibilitiesWith(parse(other))).isEmpty();
    }

    @Test
    void newSchemasAreParsedMoreStrictlyThanRegisteredOnes() throws InvalidSchema {
        String wrongDefault =
                """
                {"type": "record", "name": "R", "fields": [{"name": "a", "type": "int", "default": "x"}]}
                """;
        assertThatThrownBy(() -> parse(wrongDefault))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("default");
        ParsedSchema registered =
                SchemaParser.parseRegistered(SchemaSource.of(SchemaType.AVRO, wrongDefault));
        assertThat(registered.codec()).isNotNull();
        assertThatThrownBy(() ->
                        parse("{\"type\": \"enum\", \"name\": \"E\", \"symbols\": [\"a-b\"]}"))
                .isInstanceOf(InvalidSchema.class);
    }

    @Test
    void anInvalidSchemaIsRejectedWithItsPosition() {
        assertThatThrownBy(() -> parse("{\"type\": \"record\","))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("line 1");
        assertThatThrownBy(() -> parse("{\"type\": \"recrod\", \"name\": \"R\"}"))
                .isInstanceOf(InvalidSchema.class);
        assertThatThrownBy(() -> parse("")).isInstanceOf(InvalidSchema.class);
        assertThatThrownBy(() -> parse("{\"type\": \"array\", \"items\": ".repeat(100_000)))
                .isInstanceOf(InvalidSchema.class);
    }

    @Test
    void aTypeNameMayBeWrappedInAnObject() throws InvalidSchema {
        String list =
                """
                {"type": "record", "name": "L", "fields": [{"name": "next", "type": ["null", {"type": "L"}], "default": null},
                  {"name": "all", "type": {"type": "array", "items": { "type" : "L" }}, "default": []}]}
                """;
        assertThat(parse(list).text())
                .isEqualTo(parse(list.replaceAll("\\{ ?\"type\" ?: \"L\" ?}", "\"L\"")).text());
    }

    @Test
    void theExpansionOfNestedDefaultsIsLimited() throws InvalidSchema {
        StringBuilder schema = new StringBuilder("\"int\"");
        for (int i = 0; i < 60; i++) {
            String type =
                    i == 0
                            ? "{\"type\": \"record\", \"name\": \"R0\", \"fields\": []}"
                            : schema.toString();
            schema =
                    new StringBuilder(
                                    "{\"type\": \"record\", \"name\": \"R"
                                            + (i + 1)
                                            + "\", \"fields\": [")
                            .append("{\"name\": \"a\", \"type\": ")
                            .append(type)
                            .append(", \"default\": {}},")
                            .append("{\"name\": \"b\", \"type\": \"R")
                            .append(i)
                            .append("\", \"default\": {}}]}");
        }
        String doubling = schema.toString();
        assertThatThrownBy(() -> parse(doubling))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("remove some of them");
        ParsedSchema withoutDefaults = parse(doubling.replace(", \"default\": {}", ""));
        assertThat(withoutDefaults.incompatibilitiesWith(withoutDefaults)).isEmpty();
        assertThat(withoutDefaults.normalized().text()).isEqualTo(withoutDefaults.text());
        assertThat(withoutDefaults.codec()).isNotNull();
    }

    private static ParsedSchema parse(String text) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.AVRO, text));
    }
}
