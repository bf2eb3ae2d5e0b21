package io.taffrail.cli.command;

import io.taffrail.plan.Plan;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Selects text or JSON output, and is mixed into every command that prints. JSON output has one
 * object per line, also for lists, so that {@code jq}, {@code grep} and {@code head} work on it.
 */
public final class Output {

    private static final PrettyPrinter INDENTED =
            new DefaultPrettyPrinter(
                            Separators.createDefaultInstance()
                                    .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                                    .withObjectEmptySeparator("")
                                    .withArrayEmptySeparator(""))
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n"));

    /** A table column, and how to compute its cell from an item. */
    public record Column<T>(String header, Function<T, Object> value) {}

    public enum Format {
        text,
        json
    }

    @Option(
            names = "--format",
            paramLabel = "text|json",
            defaultValue = "text",
            description =
                    "The output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format format = Format.text;

    public boolean isJson() {
        return format == Format.json;
    }

    /** Whether a person reads the output, so that it can be more detailed than scripts expect. */
    public boolean isForTerminal() {
        return !isJson() && Terminal.isInteractive();
    }

    /** Prints a line that only the text format has. */
    public void note(String text) {
        if (!isJson()) {
            System.out.println(text);
        }
    }

    /** Prints one result in the selected format. */
    public void print(Object json, String text) {
        System.out.println(isJson() ? JsonMapper.shared().writeValueAsString(json) : text);
    }

    /** Prints a list in the selected format: one JSON object or one table row for each item. */
    public <T> void list(Collection<T> items, Function<T, Object> json, List<Column<T>> columns) {
        if (isJson()) {
            items.forEach(item -> json(json.apply(item)));
        } else {
            tableOf(items, columns);
        }
    }

    public static <T> Column<T> column(String header, Function<T, Object> value) {
        return new Column<>(header, value);
    }

    /**
     * Columns for the fields of JSON objects.
     *
     * @param pointers JSON pointers without their first slash
     */
    public static List<Column<JsonNode>> fields(String... pointers) {
        return Stream.of(pointers)
                .map(each ->
                        Output.<JsonNode>column(
                                each.replaceFirst(".*/", "")
                                        .replace('_', ' ')
                                        .toUpperCase(Locale.ROOT),
                                row -> text(row.at("/" + each))))
                .toList();
    }

    /** Replaces control characters, which a terminal would interpret. */
    public static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    /** A printable value, or a dash if there is none. */
    public static String text(JsonNode value) {
        return value.isNull() || value.isMissingNode() ? "-" : printable(value.asString(""));
    }

    /** A JSON object from alternating field names and values. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        return Plan.target(namesAndValues);
    }

    /** The text of {@link #lines}. */
    public static String linesOf(Map<String, ?> values) {
        return values.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining("\n"));
    }

    public static void json(Object value) {
        json(System.out, value);
    }

    public static void json(PrintStream out, Object value) {
        out.println(JsonMapper.shared().writeValueAsString(value));
    }

    /** Prints indented JSON, as jq does, for a file that is edited and compared line by line. */
    public static void file(Object value) {
        System.out.println(JsonMapper.shared().writer().with(INDENTED).writeValueAsString(value));
    }

    public static void jsonLines(Collection<?> values) {
        values.forEach(Output::json);
    }

    public static <T> void tableOf(Collection<T> items, List<Column<T>> columns) {
        List<List<String>> rows = new ArrayList<>();
        for (T item : items) {
            rows.add(columns.stream().map(each -> each.value().apply(item).toString()).toList());
        }
        table(columns.stream().map(Column::header).toList(), rows);
    }

    /** Prints rows in columns that are as wide as their widest cell. */
    public static void table(List<String> header, List<List<String>> rows) {
        int[] widths = new int[header.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = header.get(i).length();
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        line(header, widths);
        rows.forEach(row -> line(row, widths));
    }

    public static void lines(Map<String, ?> values) {
        values.forEach((name, value) -> System.out.println(name + ": " + value));
    }

    private static void line(List<String> cells, int[] widths) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(cells.get(i));
            boolean isLast = i == widths.length - 1;
            line.repeat(' ', isLast ? 0 : widths[i] - cells.get(i).length() + 2);
        }
        System.out.println(line);
    }
}
