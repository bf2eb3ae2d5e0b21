package io.taffrail.cli.setup;

import static io.taffrail.cli.setup.YamlNodes.line;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads a set-up file. A field's type, and not its appearance, decides what a value is. Pure. */
final class SetupParser {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Variables variables;
    private final Problems problems;
    private final YamlNodes yaml;

    private SetupParser(Variables variables, Problems problems) {
        this.variables = variables;
        this.problems = problems;
        this.yaml = new YamlNodes(problems);
    }

    /**
     * @return the sections that the file has
     * @throws io.taffrail.cli.command.CommandFailure with all errors
     */
    static Map<Section, List<Entry>> parse(String text, Variables variables, Problems problems) {
        var parser = new SetupParser(variables, problems);
        Map<Section, List<Entry>> sections = new EnumMap<>(Section.class);
        if (parser.yaml.document(text) instanceof Node root) {
            parser.yaml
                    .fields(root, "The file")
                    .forEach((key, field) -> parser.addSection(sections, key, field));
        }
        problems.requireNone();
        return sections;
    }

    private void addSection(Map<Section, List<Entry>> sections, String key, NodeTuple field) {
        for (Section section : Section.values()) {
            if (section.key().equals(key)) {
                sections.put(section, entries(section, field.getValueNode()));
                return;
            }
        }
        if (!key.startsWith(Section.EXTENSION_PREFIX)) {
            problems.add(
                    line(field.getKeyNode()),
                    "Unknown section %s. Use %s, or a name that starts with x- for anchors."
                            .formatted(
                                    key,
                                    Stream.of(Section.values())
                                            .map(Section::key)
                                            .collect(Collectors.joining(", "))));
        }
    }

    private List<Entry> entries(Section section, Node list) {
        List<Entry> entries = new ArrayList<>();
        Map<List<String>, Entry> seen = new HashMap<>();
        for (Node item : yaml.items(list, section.key())) {
            Map<String, Integer> lines = new LinkedHashMap<>();
            var entry =
                    new Entry(
                            line(item),
                            object(item, section.key(), section.fields(), lines),
                            lines);
            List<String> identity = section.identity().stream().map(entry::text).toList();
            if (!String.join("", identity).isEmpty()
                    && seen.putIfAbsent(identity, entry) instanceof Entry first) {
                problems.add(
                        entry.line(),
                        "This %s is already defined on line %d. Remove one of them."
                                .formatted(section.noun(), first.line()));
            }
            entries.add(entry);
        }
        return entries;
    }

    private ObjectNode object(
            Node node, String parent, List<Field> known, Map<String, Integer> lines) {
        ObjectNode object = JSON.objectNode();
        Map<String, NodeTuple> given =
                new LinkedHashMap<>(yaml.fields(node, "An entry of " + parent));
        for (Field field : known) {
            if (given.remove(field.name()) instanceof NodeTuple tuple) {
                lines.put(field.name(), line(tuple.getKeyNode()));
                try {
                    object.set(field.name(), value(field, tuple.getValueNode(), lines));
                } catch (Rejection e) {
                    problems.add(line(tuple.getKeyNode()), e.reason());
                }
            } else if (field.type() == Field.Type.NAME) {
                problems.add(
                        line(node),
                        "This entry of %s has no %s. Add that field."
                                .formatted(parent, field.name()));
            }
        }
        given.forEach((name, tuple) ->
                problems.add(
                        line(tuple.getKeyNode()),
                        // Without a space after its colon, a field's value is part of its name.
                        "Unknown field %s in %s. Use %s."
                                .formatted(
                                        name.replaceFirst("(?s)[:=\\s].*", "…"),
                                        parent,
                                        known.stream()
                                                .map(Field::name)
                                                .collect(Collectors.joining(", ")))));
        return object;
    }

    private JsonNode value(Field field, Node node, Map<String, Integer> lines) {
        String name = field.name();
        return switch (field.type()) {
            case NAME -> JSON.stringNode(name(name, node));
            case TEXT -> JSON.stringNode(choice(field, node));
            case OPTION -> isDefault(node) ? JSON.nullNode() : JSON.stringNode(choice(field, node));
            case TEXTS -> {
                ArrayNode texts = JSON.arrayNode();
                (node instanceof SequenceNode list ? list.getValue() : List.of(node))
                        .forEach(each -> texts.add(choice(field, each)));
                yield texts;
            }
            case COUNT ->
                    JSON.numberNode(
                            Integer.parseInt(
                                    matching(name, node, "[1-9]\\d{0,8}", "a positive integer")));
            case NUMBER ->
                    JSON.numberNode(
                            new BigDecimal(
                                    matching(
                                            name,
                                            node,
                                            "\\d{1,9}(\\.\\d{1,20})?",
                                            "a number such as 10 or 0.5")));
            case FLAG ->
                    JSON.booleanNode(
                            Boolean.parseBoolean(
                                    matching(name, node, "(?i)true|false", "true or false")));
            case SETTINGS, HEADERS -> settings(field, node, lines);
            case REFERENCES -> {
                ArrayNode references = JSON.arrayNode();
                yaml.items(node, name)
                        .forEach(each ->
                                references.add(
                                        object(each, name, Field.OF_REFERENCE, new HashMap<>())));
                yield references;
            }
        };
    }

    private ObjectNode settings(Field field, Node node, Map<String, Integer> lines) {
        ObjectNode settings = JSON.objectNode();
        boolean areHeaders = field.type() == Field.Type.HEADERS;
        yaml.fields(node, field.name())
                .forEach((name, tuple) -> {
                    Node value = tuple.getValueNode();
                    lines.putIfAbsent(name, line(tuple.getKeyNode()));
                    try {
                        if (isDefault(value) && !areHeaders) {
                            settings.putNull(name);
                        } else {
                            settings.put(
                                    name, present(name.replaceFirst("(?s)[:=\\s].*", "…"), value));
                        }
                    } catch (Rejection e) {
                        problems.add(line(tuple.getKeyNode()), e.reason());
                    }
                });
        return settings;
    }

    /** A value that was forgotten is not a request for the default. */
    private static boolean isDefault(Node node) {
        return YamlNodes.isNull(node) && !YamlNodes.isEmpty(node);
    }

    private String matching(String name, Node node, String pattern, String expected) {
        String text = text(name, node);
        if (!text.matches(pattern)) {
            throw new Rejection("%s is '%s'. Use %s.".formatted(name, text, expected));
        }
        return text;
    }

    private String choice(Field field, Node node) {
        String text = present(field.name(), node);
        return field.choices().isEmpty()
                ? text
                : field.choices().stream()
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() ->
                                new Rejection(
                                        "%s is '%s'. Use %s."
                                                .formatted(
                                                        field.name(),
                                                        text,
                                                        String.join(", ", field.choices()))));
    }

    private String present(String name, Node node) {
        if (isDefault(node)) {
            throw new Rejection("%s cannot be null. Remove it, or quote the word.".formatted(name));
        }
        return text(name, node);
    }

    private String name(String field, Node node) {
        String text = text(field, node);
        if (text.isBlank()) {
            throw new Rejection(field + " is empty. Specify a name.");
        }
        return text;
    }

    private String text(String name, Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            throw new Rejection(
                    "%s must be one value. Quote it if it starts with { or [.".formatted(name));
        }
        if (YamlNodes.hasCustomTag(node)) {
            throw new Rejection(
                    "%s has a YAML tag, which is not supported. Quote a value that starts with !."
                            .formatted(name));
        }
        if (YamlNodes.isEmpty(node)) {
            throw new Rejection("%s has no value. Add one, or '' for empty text.".formatted(name));
        }
        return variables.expand(scalar.getValue());
    }
}
