package io.taffrail.cli.command;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.ObjectMapper;

/**
 * Selects text or JSON output, and is mixed into every command that prints. JSON output has one
 * object per line, also for lists, so that {@code jq}, {@code grep} and {@code head} work on it.
 */
public final class Output {

    private static final ObjectMapper JSON = new ObjectMapper();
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

    /** Prints one result in the selected format. */
    public void print(Object json, String text) {
        System.out.println(isJson() ? JSON.writeValueAsString(json) : text);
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

    public static void json(Object value) {
        json(System.out, value);
    }

    public static void json(PrintStream out, Object value) {
        out.println(JSON.writeValueAsString(value));
    }

    /** Prints indented JSON, as jq does, for a file that is edited and compared line by line. */
    public static void file(Object value) {
        System.out.println(JSON.writer().with(INDENTED).writeValueAsString(value));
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
