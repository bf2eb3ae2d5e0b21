package io.taffrail.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.taffrail.cli.Captured;
import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

class SetupParserTest {

    private static final Path SHIPPED = Path.of("../deploy/taffrail.schema.json");
    private static final Map<String, String> ENVIRONMENT =
            Map.of("TEAM", "pay", "EMPTY", "", "N", "6", "ODD", "a: [${TEAM} #$1\\");

    private static Map<Section, List<Entry>> parse(String text) {
        return SetupParser.parse(text, new Variables(ENVIRONMENT::get), new Problems("f"));
    }

    private static Entry topic(String text) {
        return parse(text).get(Section.TOPICS).getLast();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no",
                "1.10",
                "007",
                "0x1F",
                "1_000",
                "1e3",
                "null",
                "~",
                "2027-01-08",
                "12:30",
                "True"
            })
    void aNameStaysText(String name) {
        assertThat(topic("topics:\n  - name: " + name).text("name")).isEqualTo(name);
    }

    @Test
    void anEntryOverridesWhatItMergesAndEarlierAnchorsOverrideLaterOnes() {
        Entry entry =
                topic(
                        """
                        x-short: &short {retention.ms: 1h, segment.ms: 1m}
                        x-long: &long {retention.ms: 30d, segment.ms: 1d, retention.bytes: 1KB}
                        topics:
                          - &first {name: a, partitions: 3}
                          - <<: *first  # a comment
                            name: b
                            settings: {<<: [*short, *long], segment.ms: null}
                        """);

        assertThat(entry.text("name") + entry.text("partitions")).isEqualTo("b3");
        assertThat(entry.plainSettings("settings"))
                .hasToString("{segment.ms=null, retention.ms=3600000, retention.bytes=1000}");
        assertThat(entry.lineOf("retention.bytes")).isEqualTo(2);
    }

    @Test
    void anAnchorCanBeUsedByEveryTopicOfALargeFile() {
        var text = new StringBuilder("x-a: &a {retention.ms: 1}\ntopics:\n");
        for (int i = 0; i < 1_000; i++) {
            text.append("  - {name: t").append(i).append(", settings: *a}\n");
        }
        assertThat(topic(text.toString()).settings("settings")).containsEntry("retention.ms", "1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ${TEAM}-orders     | pay-orders
                    ${MISSING:-a}.b    | a.b
                    ${EMPTY:-a}        | a
                    $${file:/a:b}$5    | ${file:/a:b}$5
                    ${ODD}             | a: [${TEAM} #$1\\
                    """)
    void variablesAreExpandedOnceAndNeverParsed(String written, String value) {
        assertThat(topic("topics:\n  - name: " + written).text("name")).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    topic: []                                       | f:1: Unknown section topic.
                    topics:/- name: a/  partition: 3                | f:3: Unknown field partition in topics. Use name, partitions,
                    topics:/- name: a/  name: b                     | f:3: name is already defined on line 2.
                    topics: []/topics: []                           | f:2: topics is already defined on line 1.
                    topics:/- name: a/- name: a                     | f:3: This topic is already defined on line 2.
                    topics:/- name: a/  settings:/    x: 1/    x: 1 | f:5: x is already defined on line 4.
                    topics:/- name: a/  settings:/    x:            | f:4: x has no value.
                    topics:/- name: ${MISSING}                      | f:2: The variable MISSING is empty or not set.
                    topics:/- name: a${EMPTY}                       | f:2: The variable EMPTY is empty or not set.
                    topics:/- name: ${file:a}                       | f:2: The value has a ${ that is not a variable.
                    topics:/- name: ${A:-${TEAM}}                   | f:2: The value has a ${ that is not a variable.
                    topics:/- partitions: 1                         | f:2: This entry of topics has no name.
                    topics:/- {name: a, partitions: 1.5}            | f:2: partitions is '1.5'. Use a positive integer.
                    topics:/  name: a                               | f:2: topics must be a list.
                    topics:/- &a {name: a, <<: *a}                  | f:2: This anchor merges itself.
                    topics: []/---/acls: []                         | f:3: A second YAML document
                    topics:/- name: a/ b: c                         | f:3: Invalid YAML
                    queues:/- {topic: a, group: b, keep_unread: no} | f:2: keep_unread is 'no'. Use true or false.
                    "# nothing"                                     | f: The file is empty.
                    """)
    void anErrorHasItsLine(String lines, String error) {
        assertThatThrownBy(() -> parse(lines.replace('/', '\n')))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("\n" + error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret: *hunter2",
                "secret: !hunter2 x",
                "secret: \"hunter2",
                "secret: [hunter2]",
                "secret: a: hunter2",
                "secret: ${hunter2 }",
                "headers: {Authorization Bearer hunter2}",
                "headers: {Authorization:hunter2}",
                "headers: hunter2"
            })
    void anErrorDoesNotQuoteASecret(String field) {
        assertThatThrownBy(() -> parse("webhooks:\n- topic: a\n  name: b\n  " + field))
                .hasMessageContaining("f:4: ")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "no",
                "1.10",
                "007",
                "-0",
                "",
                " a ",
                "${A}",
                "$${A}",
                "a\nb\n",
                "a\r\nb",
                "\u0007",
                "*",
                "<<",
                "zoë😀",
                "9223372036854775807"
            })
    void anExportedValueIsReadBackUnchanged(String value) {
        String text =
                new ExportText(
                                Map.of(
                                        "connectors",
                                        List.of(Map.of("name", "c", "config", Map.of("v", value)))))
                        .yaml();

        assertThat(parse(text).get(Section.CONNECTORS).getFirst().settings("config"))
                .containsEntry("v", value);
    }

    @Test
    void similarNamesGetDifferentVariables() {
        var text =
                new ExportText(
                        Map.of(
                                "a",
                                List.of(new Exporting.Secret("a.b"), new Exporting.Secret("a-b"))));

        assertThat(text.document()).isEqualTo(Map.of("a", List.of("${A_B}", "${A_B_2}")));
    }

    @Test
    void theShippedSchemaIsCurrent() throws IOException {
        String printed = Captured.run("export", "--json-schema").output();
        Files.writeString(Path.of("target/taffrail.schema.json"), printed);

        assertThat(Files.readString(SHIPPED).equals(printed))
                .as("Run: cp cli/target/taffrail.schema.json deploy")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void theSchemaAcceptsExactlyWhatTheParserAccepts(Section section) throws IOException {
        Schema schema =
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                        .getSchema(Files.readString(SHIPPED));
        List<String> values =
                List.of(
                        "text",
                        "3",
                        "0",
                        "-1",
                        "0.5",
                        "true",
                        "null",
                        "'4'",
                        "[a, b]",
                        "[[a]]",
                        "{a: b}",
                        "{a: null}",
                        "{a: [b]}",
                        "[{name: a, subject: b}]",
                        "[{name: a}]");
        int acceptedCount = 0;
        for (Field field :
                Stream.concat(
                                section.fields().stream(),
                                Stream.of(Field.of("other", Field.Type.TEXT, "")))
                        .toList()) {
            for (String value : Stream.concat(values.stream(), field.choices().stream()).toList()) {
                Map<String, String> entry = new LinkedHashMap<>();
                section.fields().stream()
                        .filter(each -> each.type() == Field.Type.NAME)
                        .forEach(each -> entry.put(each.name(), "a"));
                entry.put(field.name(), value);
                String text =
                        "x-a: 1\n"
                                + section.key()
                                + ": ["
                                + entry.toString().replace("=", ": ")
                                + "]";
                boolean isParsed = catchThrowable(() -> parse(text)) == null;
                boolean isValid =
                        schema.validate(JsonMapper.shared().valueToTree(new Yaml().load(text)))
                                .isEmpty();
                // Only the parser rejects null in place of a list or mapping, which is empty there.
                if (!value.equals("null") || isParsed) {
                    assertThat(isValid).as(text).isEqualTo(isParsed);
                }
                acceptedCount += isParsed ? 1 : 0;
            }
        }
        assertThat(acceptedCount).isGreaterThanOrEqualTo(section.fields().size());
    }

    @Test
    void theReferencePageNamesEveryField() throws IOException {
        String page =
                Files.readString(Path.of("../docs/reference/setup-file.md"))
                        + Files.readString(Path.of("../docs/reference/inbound.md"));
        for (Section section : Section.values()) {
            assertThat(section.fields())
                    .allSatisfy(field -> assertThat(page).contains("`" + field.name() + "`"));
        }
    }
}
