package io.taffrail.cli.setup;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/** Reads YAML as nodes, which have lines and keep each scalar as it was written. */
final class YamlNodes {

    private final Problems problems;

    /** Null while a mapping is being merged, which detects one that merges itself. */
    private final IdentityHashMap<Node, @Nullable Map<String, NodeTuple>> merged =
            new IdentityHashMap<>();

    YamlNodes(Problems problems) {
        this.problems = problems;
    }

    /** The only document of the text, or null after a problem. */
    @Nullable Node document(String text) {
        var options = new LoaderOptions();
        // The text's size is limited already, and aliases are never copied.
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        List<Node> documents = new ArrayList<>();
        try {
            new Yaml(options).composeAll(new StringReader(text)).forEach(documents::add);
        } catch (MarkedYAMLException e) {
            // The library's full message quotes the line, and these problems the value.
            String problem =
                    String.valueOf(e.getProblem())
                            .replaceFirst(
                                    "(?s)(undefined alias|undefined tag handle|not allowed:).*",
                                    "$1");
            int start = e.getContextMark() == null ? 0 : e.getContextMark().getLine() + 1;
            int line = e.getProblemMark() == null ? start : e.getProblemMark().getLine() + 1;
            problems.add(
                    line,
                    "Invalid YAML: %s%s. Indent with spaces, and quote a value that has special characters."
                            .formatted(
                                    problem,
                                    start == 0 || start == line
                                            ? ""
                                            : " (%s from line %d)"
                                                    .formatted(e.getContext(), start)));
            return null;
        } catch (ReaderException e) {
            int line =
                    (int)
                                    text.chars()
                                            .limit(text.indexOf(e.getCodePoint()))
                                            .filter(each -> each == '\n')
                                            .count()
                            + 1;
            problems.add(
                    line,
                    "YAML does not allow the character U+%04X. Remove it."
                            .formatted(e.getCodePoint()));
            return null;
        } catch (YAMLException e) {
            problems.add(0, "Invalid YAML: " + e.getMessage());
            return null;
        }
        documents.removeIf(YamlNodes::isEmpty);
        if (documents.isEmpty()) {
            problems.add(
                    0,
                    "The file is empty. Add a section such as topics, or create the file with `taffrail export`.");
            return null;
        }
        if (documents.size() > 1) {
            problems.add(
                    line(documents.get(1)),
                    "A second YAML document starts here. Remove the --- and join their sections.");
        }
        return documents.getFirst();
    }

    /** The fields of a mapping, including those that {@code <<} merges into it. */
    Map<String, NodeTuple> fields(Node node, String what) {
        if (!(node instanceof MappingNode mapping)) {
            if (!isEmpty(node)) {
                problems.add(
                        line(node),
                        "%s must consist of fields. Write each as NAME: VALUE, with a space after the colon."
                                .formatted(what));
            }
            return Map.of();
        }
        if (merged.containsKey(node)) {
            Map<String, NodeTuple> known = merged.get(node);
            if (known == null) {
                problems.add(line(node), "This anchor merges itself. Remove that <<.");
            }
            return known == null ? Map.of() : known;
        }
        merged.put(node, null);
        Map<String, NodeTuple> fields = ownFields(mapping);
        if (fields.remove("<<") instanceof NodeTuple merge) {
            Node sources = merge.getValueNode();
            for (Node source :
                    sources instanceof SequenceNode list ? list.getValue() : List.of(sources)) {
                fields(source, "The value of <<").forEach(fields::putIfAbsent);
            }
        }
        merged.put(node, fields);
        return fields;
    }

    private Map<String, NodeTuple> ownFields(MappingNode mapping) {
        Map<String, NodeTuple> fields = new LinkedHashMap<>();
        for (NodeTuple each : mapping.getValue()) {
            if (!(each.getKeyNode() instanceof ScalarNode key)) {
                problems.add(line(each.getKeyNode()), "A field's name must be text. Quote it.");
            } else if (fields.putIfAbsent(key.getValue(), each) instanceof NodeTuple first) {
                problems.add(
                        line(key),
                        "%s is already defined on line %d. Remove one of them."
                                .formatted(key.getValue(), line(first.getKeyNode())));
            }
        }
        return fields;
    }

    List<Node> items(Node node, String what) {
        if (node instanceof SequenceNode list) {
            return list.getValue();
        }
        if (!isEmpty(node)) {
            problems.add(
                    line(node),
                    "%s must be a list. Start each entry with a dash and a space.".formatted(what));
        }
        return List.of();
    }

    /** Whether nothing follows the colon. */
    static boolean isEmpty(Node node) {
        return isNull(node) && node instanceof ScalarNode scalar && scalar.getValue().isEmpty();
    }

    static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    /** Such as {@code !secret}, which other tools replace with a value. */
    static boolean hasCustomTag(Node node) {
        return !node.getTag().startsWith(Tag.PREFIX) || node.getTag().equals(Tag.BINARY);
    }

    static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }
}
