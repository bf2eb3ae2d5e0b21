package io.taffrail.schema.format;

import static io.taffrail.schema.format.InputEncoder.Notation.UNSTATED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.schema.SchemaType;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeySchemasTest {

    private static final String SCHEMA =
            """
            syntax = "proto3";
            enum E { A = 0; B = 1; }
            message K {
              float f = 1; double d = 2; string s = 3; E e = 4; int64 i = 5; double user_id = 6;
            }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"f":20000001}                | true
                    {"f":20000001,"s":"20000001"} | true
                    {"d":9007199254740993}        | true
                    {"d":"9007199254740993"}      | true
                    {"user_id":9007199254740993}  | true
                    {"d":1234567890123456768}     | true
                    {"f":1000.50001}              | true
                    {"i":"007"}                   | true
                    {"d":9007199254740992}        | false
                    {"f":0.1,"d":1.50}            | false
                    {"user_id":7,"s":"007"}       | false
                    {"i":1200,"e":"B"}            | false
                    {"i":0,"s":"","e":"A"}        | false
                    """)
    void aKeyThatIsReadWithOtherValuesIsRounded(String key, boolean isRounded)
            throws InvalidSchema {
        var schema = SchemaParser.parse(SchemaSource.of(SchemaType.PROTOBUF, SCHEMA));
        var versions = new KeySchemas(List.of(new KeySchemas.Version(1, schema)));
        byte[] given = key.getBytes(UTF_8);

        assertThat(versions.rounds(given, versions.forms(given, UNSTATED).getFirst()))
                .isEqualTo(isRounded);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    scale 0 | scale 2 | 1200                | false
                    "long"  | "double"| 1234567890123456768 | false
                    "int"   | "float" | 123456791           | false
                    "long"  | "double"| 1200                | true
                    "int"   | "long"  | 1200                | true
                    """)
    void aConversionKeepsValuesOnlyIfTheyAreReadAlike(
            String older, String latest, String key, boolean isKept) throws InvalidSchema {
        var writer = avro(1, older);
        var versions = new KeySchemas(List.of(writer, avro(2, latest)));
        byte[] stored =
                versions.forms("{\"id\":%s}".formatted(key).getBytes(UTF_8), UNSTATED).getLast();

        assertThat(versions.keepsValues(writer, stored)).isEqualTo(isKept);
    }

    private static KeySchemas.Version avro(int id, String type) throws InvalidSchema {
        String field =
                type.replaceFirst(
                        "scale (.)",
                        "{'type':'bytes','logicalType':'decimal','precision':9,'scale':$1}");
        String schema = "{'type':'record','name':'K','fields':[{'name':'id','type':%s}]}";
        return new KeySchemas.Version(
                id,
                SchemaParser.parse(
                        SchemaSource.of(
                                SchemaType.AVRO, schema.formatted(field).replace('\'', '"'))));
    }
}
