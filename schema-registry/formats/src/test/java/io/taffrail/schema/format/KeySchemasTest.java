package io.taffrail.schema.format;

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
            message K { float f = 1; double d = 2; string s = 3; E e = 4; int32 i = 5; }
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
                    {"d":9007199254740992}        | false
                    {"f":1073741824}              | false
                    {"f":52.520008123}            | false
                    {"i":1,"e":1}                 | false
                    {"i":0}                       | false
                    """)
    void onlyAnIntegerThatBecomesAnotherIsRounded(String key, boolean isRounded)
            throws InvalidSchema {
        var schema = SchemaParser.parse(SchemaSource.of(SchemaType.PROTOBUF, SCHEMA));
        var versions = new KeySchemas(List.of(new KeySchemas.Version(1, schema)));
        byte[] given = key.getBytes(UTF_8);

        assertThat(versions.rounds(given, versions.forms(given).getFirst())).isEqualTo(isRounded);
    }
}
