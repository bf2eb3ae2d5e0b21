package io.taffrail.cli.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.cli.Captured;
import io.taffrail.schema.SchemaType;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaTextTest {

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-8, false", "UTF-16LE, true", "UTF-16BE, true"})
    void aFileIsReadAsEditorsSaveIt(String charset, boolean hasMark, @TempDir Path directory)
            throws Exception {
        String saved =
                (hasMark ? "\uFEFF" : "") + "syntax = \"proto3\";\r\nmessage Größe {}\r\n \r\n";
        Path file =
                Files.writeString(directory.resolve("a.proto"), saved, Charset.forName(charset));
        assertThat(SchemaText.read(file.toString()))
                .isEqualTo("syntax = \"proto3\";\nmessage Größe {}");
    }

    @Test
    void numbersStayAsTheyAreWritten() {
        assertThat(SchemaText.readable("{\"multipleOf\":0.10,\"maximum\":18446744073709551615}"))
                .isEqualTo("{\n  \"multipleOf\": 0.10,\n  \"maximum\": 18446744073709551615\n}");
        assertThat(SchemaText.readable("message A {}\n")).isEqualTo("message A {}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a.avsc  | nonsense                                      | AVRO",
                "A.PROTO | message A {}                                  | PROTOBUF",
                "-       | message A {}                                  | PROTOBUF",
                "a.json  | {\"type\":\"object\",\"properties\":{}}       | JSON",
                "a.json  | {\"type\":\"record\",\"name\":\"A\",\"fields\":[]} | AVRO",
                "-       | \"string\"                                    | AVRO",
                "-       | [\"null\",\"string\"]                          | AVRO",
                "-       | {\"type\":\"array\",\"items\":\"string\"}     | AVRO",
                "-       | {\"type\":\"array\",\"items\":{\"type\":\"string\"}} | JSON",
                "a.json  | {\"type\":                                    | JSON"
            })
    void theSchemaTypeIsDetectedFromNameAndContent(String file, String text, SchemaType expected) {
        assertThat(SchemaTypeDetector.of(file, text)).isEqualTo(expected);
    }

    @Test
    void anInvalidArgumentIsNamed(@TempDir Path directory) throws Exception {
        Path empty = Files.writeString(directory.resolve("empty.avsc"), "\r\n");
        Path schema = Files.writeString(directory.resolve("a.avsc"), "\"int\"");
        assertThat(check("none.avsc")).contains("File none.avsc does not exist");
        assertThat(check(directory.toString())).contains("is a directory");
        assertThat(check(empty.toString())).contains("is empty");
        assertThat(check(schema.toString(), "--type", "xml"))
                .contains("Unknown --type xml. Use avro, json or protobuf");
        assertThat(check(schema.toString(), "--reference", "a=b"))
                .contains("Invalid --reference a=b. Use NAME=SUBJECT:VERSION");
        assertThat(Captured.run("schema", "config", "a-value", "MOSTLY").output())
                .contains("Unknown compatibility level MOSTLY. Use NONE, BACKWARD");
        assertThat(Captured.run("schema", "get").output()).contains("Specify either a subject");
    }

    private static String check(String... words) {
        String[] command = new String[words.length + 3];
        command[0] = "schema";
        command[1] = "check";
        command[2] = "a-value";
        System.arraycopy(words, 0, command, 3, words.length);
        return Captured.run(command).output();
    }
}
