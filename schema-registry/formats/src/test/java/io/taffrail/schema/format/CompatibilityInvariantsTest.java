package io.taffrail.schema.format;

import static io.taffrail.schema.format.GeneratedSchemas.changed;
import static io.taffrail.schema.format.GeneratedSchemas.unchanged;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.schema.SchemaType;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What holds for the verdicts on any schema. {@code -Dseeds=} sets the number of schemas. */
class CompatibilityInvariantsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 150);

    private static GeneratedSchemas generated(SchemaType type, int seed) {
        return new GeneratedSchemas(type, new Random(seed * 0x9E3779B97F4A7C15L));
    }

    private static List<String> verdict(SchemaSource reader, SchemaSource writer)
            throws InvalidSchema {
        return SchemaParser.parse(reader).incompatibilitiesWith(SchemaParser.parse(writer));
    }

    @ParameterizedTest
    @EnumSource
    void aSchemaIsCompatibleWithItselfAndWithOtherDescriptions(SchemaType type)
            throws InvalidSchema {
        for (int seed = 0; seed < SEEDS; seed++) {
            GeneratedSchemas schemas = generated(type, seed);
            String[] fields = {unchanged(schemas.field()), changed(schemas.field())};
            SchemaSource schema = schemas.schema("old", fields);

            assertThat(verdict(schema, schema)).as("%s", schema).isEmpty();
            assertThat(verdict(schemas.schema("new", fields), schema)).as("%s", schema).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void anUnchangedFieldDoesNotChangeTheVerdictInEitherDirection(SchemaType type)
            throws InvalidSchema {
        int compatible = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            GeneratedSchemas schemas = generated(type, seed);
            String field = schemas.field();
            String beside = unchanged(schemas.field());
            List<String> versions = List.of(unchanged(field), changed(field));
            for (List<String> pair : List.of(versions, versions.reversed())) {
                boolean isCompatible =
                        verdict(
                                        schemas.schema("", pair.getFirst()),
                                        schemas.schema("", pair.getLast()))
                                .isEmpty();
                SchemaSource reader = schemas.schema("", beside, pair.getFirst());
                SchemaSource writer = schemas.schema("", beside, pair.getLast());

                assertThat(verdict(reader, writer).isEmpty())
                        .as("%s reads %s", reader, writer)
                        .isEqualTo(isCompatible);
                compatible += isCompatible && !reader.equals(writer) ? 1 : 0;
            }
        }
        assertThat(compatible).isGreaterThan(SEEDS / 10);
    }

    private static SchemaSource json(String text) {
        return SchemaSource.of(SchemaType.JSON, text.replace('\'', '"'));
    }

    private static String joined(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }

    @Test
    void aUnionOfManyAlternativesIsCompatibleWithItself() throws InvalidSchema {
        SchemaSource schema =
                json(
                        "{'oneOf':["
                                + joined(
                                        400,
                                        i ->
                                                "{'type':'object','properties':{'kind':{'const':"
                                                        + i
                                                        + "}}}")
                                + "]}");

        assertThat(verdict(schema, schema)).isEmpty();
    }

    @Test
    void aLongChainOfReferencesIsComparedToItsEnd() throws InvalidSchema {
        String chain =
                "{'$ref':'#/definitions/d0','definitions':{"
                        + joined(
                                60,
                                i ->
                                        "'d"
                                                + i
                                                + "':{'items':{'items':{'items':{'$ref':'#/definitions/d"
                                                + (i + 1)
                                                + "'}}}}")
                        + ",'d60':{'type':'%s'}}}";

        assertThat(verdict(json(chain.formatted("number")), json(chain.formatted("integer"))))
                .isEmpty();
        assertThat(verdict(json(chain.formatted("integer")), json(chain.formatted("number"))))
                .singleElement()
                .asString()
                .endsWith("the reader has an integer, the writer a number");
    }

    @Test
    void aChangeInARecursiveTypeIsFoundAfterAnotherAlternativeHasMatched() throws InvalidSchema {
        String schema =
                """
                {'type':'object','properties':{'%s':{'anyOf':[{'$ref':'#/definitions/a'}%s]},'%s':{'$ref':'#/definitions/b'}},
                 'definitions':{'a':{'type':'object','properties':{'b':{'$ref':'#/definitions/b'},'n':{'type':'%s'}}},
                                'b':{'type':'array','items':{'$ref':'#/definitions/a'}}}}\
                """;
        for (List<String> names : List.of(List.of("x", "y"), List.of("y", "x"))) {
            SchemaSource writer =
                    json(schema.formatted(names.getFirst(), "", names.getLast(), "number"));
            SchemaSource reader =
                    json(
                            schema.formatted(
                                    names.getFirst(),
                                    ",{'type':'object'}",
                                    names.getLast(),
                                    "integer"));

            assertThat(verdict(reader, writer)).isNotEmpty();
        }
    }
}
