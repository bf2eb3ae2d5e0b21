package io.taffrail.cli.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectorFileTest {

    private static ConnectorFile read(String text) throws IOException {
        return ConnectorFile.parse(
                "orders.json",
                TextFile.read(
                        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "f"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"name\":\"a\",\"config\":{\"tasks.max\":2,\"topics\":\"x\"}}",
                "\uFEFF {\"name\":\"a\",\"tasks.max\":\"2\",\"topics\":\"x\",\"errors.log\":null}",
                "# orders\r\n// sink\r\n{\"name\":\"a\",\"tasks.max\":2,\"topics\":\"x\"}",
                "# a comment\nname=a\ntasks.max = 2\r\ntopics=x \n"
            })
    void everyFileFormatYieldsTheSameConnector(String text) throws IOException {
        ConnectorFile file = read(text);

        assertThat(file.name()).isEqualTo("a");
        assertThat(file.config()).containsAllEntriesOf(Map.of("tasks.max", "2", "topics", "x"));
        assertThat(file.config()).doesNotContainKey("errors.log");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"name": "a",           | orders.json is not valid JSON (line 1)
                    [{"name": "a"}]         | orders.json must contain one connector object
                    "name": "a"             | orders.json has other text before its JSON
                    {"transforms": ["a"]}   | the setting transforms is an array
                    ' '                     | orders.json is empty
                    """)
    void aFileWithoutAValidConnectorIsReported(String text, String reason) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(reason);
    }
}
