package io.taffrail.cli.setup;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes a set-up file that the parser reads back with the same values. Pure. */
final class ExportText {

    private final Set<String> variables = new LinkedHashSet<>();
    private final Object document;

    ExportText(Map<String, ?> sections) {
        document = mapping(sections);
    }

    /** As maps, lists and scalars. */
    Object document() {
        return document;
    }

    String yaml() {
        var options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        options.setSplitLines(false);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        String header =
                variables.isEmpty()
                        ? ""
                        : variables.stream()
                                .map(name -> "#   " + name + "\n")
                                .collect(
                                        Collectors.joining(
                                                "",
                                                "# Set these variables before you apply this file:\n",
                                                ""));
        return header + new Yaml(options).dump(document);
    }

    private Map<Object, @Nullable Object> mapping(Map<?, ?> fields) {
        Map<Object, @Nullable Object> written = new LinkedHashMap<>();
        fields.forEach((name, value) -> written.put(name, value == null ? null : written(value)));
        return written;
    }

    private Object written(Object value) {
        return switch (value) {
            case Map<?, ?> fields -> mapping(fields);
            case List<?> items -> items.stream().map(this::written).collect(Collectors.toList());
            case Exporting.Secret secret -> "${" + variable(secret) + "}";
            // The parser reads these as the same text, so they need no quotes.
            case String text when text.matches("0|-?[1-9]\\d{0,17}") -> Long.valueOf(text);
            case String text when text.matches("true|false") -> Boolean.valueOf(text);
            case String text -> Variables.escape(text);
            default -> value;
        };
    }

    private String variable(Exporting.Secret secret) {
        String base = secret.words().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        String name = base;
        for (int number = 2; !variables.add(name); number++) {
            name = base + "_" + number;
        }
        return name;
    }
}
