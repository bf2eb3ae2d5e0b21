package io.taffrail.gateway.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as editors and users save them. */
class DefinitionReaderTest {

    @Test
    void definitionsRoundTrip() {
        var orders =
                new TopicDefinition(
                        "orders",
                        6,
                        3,
                        Map.of("retention.ms", "86400000", "cleanup.policy", "compact,delete"),
                        TopicDefinition.Lines.NONE);
        var plain = new TopicDefinition("plain", 1, 1, Map.of(), TopicDefinition.Lines.NONE);

        assertThat(
                        read(
                                new String(
                                        DefinitionText.ofAll(List.of(orders, plain)),
                                        StandardCharsets.UTF_8)))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("lines")
                .containsExactly(orders, plain);
        assertThat(read(new String(DefinitionText.of(orders), StandardCharsets.UTF_8)))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("lines")
                .containsExactly(orders);
        assertThat(read(new String(DefinitionText.ofAll(List.of()), StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void aFileIsReadableAndComparableLineByLine() {
        var topic =
                new TopicDefinition(
                        "orders", 6, 3, Map.of("retention.ms", "1"), TopicDefinition.Lines.NONE);
        assertThat(new String(DefinitionText.ofAll(List.of(topic)), StandardCharsets.UTF_8))
                .isEqualTo(
                        """
                        {
                          "topics": [
                            {
                              "name": "orders",
                              "partitions": 6,
                              "replicas": 3,
                              "settings": {
                                "retention.ms": "1"
                              }
                            }
                          ]
                        }
                        """);
    }

    @Test
    void valuesMayBeUnquotedAndFieldsOmitted() {
        TopicDefinition topic =
                read("{\"name\":\"a\",\"replicas\":null,\"settings\":{\"flush.ms\":9223372036854775807,"
                                + "\"preallocate\":false,\"min.cleanable.dirty.ratio\":0.50,\"retention.ms\":null}}")
                        .getFirst();
        assertThat(topic.partitions()).isNull();
        assertThat(topic.replicas()).isNull();
        assertThat(topic.settings())
                .containsOnly(
                        Map.entry("flush.ms", "9223372036854775807"),
                        Map.entry("preallocate", "false"),
                        Map.entry("min.cleanable.dirty.ratio", "0.50"));
        assertThat(read("{\"name\":\"a\"}").getFirst().settings()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{~\"topics\": [~{\"name\": \"a\",}]}|line 3, column 14: unexpected comma before }",
                "{\"topics\": [{\"name\": \"a\", ~\"partition\": 3}]}|line 2: Unknown field \"partition\". The valid fields are name, partitions",
                "{\"topics\": [~~{\"partitions\": 3}]}|line 3: The topic that starts on this line has no name",
                "{\"topics\": [{\"name\": 5}]}|line 1: The field name must be a string",
                "{\"name\": \"a\",~\"partitions\": \"3\"}|line 2: The field partitions must be a positive integer",
                "{\"name\": \"a\",~\"partitions\": 0}|line 2: The field partitions must be a positive integer",
                "{\"name\": \"a\",~\"replicas\": 1.5}|line 2: The field replicas must be a positive integer",
                "{\"name\": \"a\",~\"name\": \"b\"}|line 2: name is already defined on line 1",
                "{\"name\": \"a\",~\"settings\": [1]}|line 2: The field settings must be an object",
                "{\"name\": \"a\", \"settings\": {~\"retention.ms\": [1]}}|line 2: The value of retention.ms must be a string",
                "{\"topics\": [\"a\"]}|line 1: Each topic must be an object",
                "{\"topics\": {}}|line 1: The field topics must be an array",
                "{\"topics\": [],~\"more\": 1}|line 2: Unknown field \"more\"",
                "{}|line 1: The file defines no topics",
                "[]|line 1: The file must contain an object",
                "``|The file is not JSON at line 1, column 1: "
            })
    void invalidInputIsRejectedWithItsLine(String file, String message) {
        for (String lineEnd : List.of("\n", "\r\n")) {
            assertThatThrownBy(() -> read(file.replace("~", lineEnd)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(message);
        }
    }

    private static List<TopicDefinition> read(String file) {
        return DefinitionReader.read(file.getBytes(StandardCharsets.UTF_8));
    }
}
