package io.taffrail.gateway.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as editors and people leave them. */
class DefinitionReaderTest {

    @Test
    void whatWasWrittenIsRead() {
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
    void valuesMayBeWrittenWithoutQuotesAndMembersLeftOut() {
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
                "{\"topics\": [{\"name\": \"a\", ~\"partition\": 3}]}|line 2: \"partition\" is not known here: use name, partitions",
                "{\"topics\": [~~{\"partitions\": 3}]}|line 3: the topic that begins here has no name",
                "{\"topics\": [{\"name\": 5}]}|line 1: name is not a text",
                "{\"name\": \"a\",~\"partitions\": \"3\"}|line 2: partitions is not a whole number from 1",
                "{\"name\": \"a\",~\"partitions\": 0}|line 2: partitions is not a whole number from 1",
                "{\"name\": \"a\",~\"replicas\": 1.5}|line 2: replicas is not a whole number from 1",
                "{\"name\": \"a\",~\"name\": \"b\"}|line 2: name stands in line 1 already",
                "{\"name\": \"a\",~\"settings\": [1]}|line 2: settings is not an object",
                "{\"name\": \"a\", \"settings\": {~\"retention.ms\": [1]}}|line 2: the value of retention.ms is not a text",
                "{\"topics\": [\"a\"]}|line 1: a topic is an object",
                "{\"topics\": {}}|line 1: topics is not a list",
                "{\"topics\": [],~\"more\": 1}|line 2: \"more\" is not known beside the topics",
                "{}|line 1: the file has no topic",
                "[]|line 1: a file of topics is an object",
                "``|the file is not JSON at line 1, column 1: "
            })
    void whatCannotBeMeantIsRefusedWithItsLine(String file, String message) {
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
