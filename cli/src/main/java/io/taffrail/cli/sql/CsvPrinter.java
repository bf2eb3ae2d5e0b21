package io.taffrail.cli.sql;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategies;
import java.io.PrintStream;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** CSV (RFC 4180) with a header. Null is an empty field, and the empty string is {@code ""}. */
public final class CsvPrinter implements ResultPrinter {

    /** Spreadsheets evaluate a cell that starts with one of these, unless it is a number. */
    private static final Pattern FORMULA =
            Pattern.compile("(?![+-]?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?\\z)[=+\\-@\\t\\r]");

    private final PrintStream out;
    private final boolean isRaw;
    private final StringWriter line = new StringWriter();
    private final CsvWriter csv =
            CsvWriter.builder().quoteStrategy(QuoteStrategies.EMPTY).bufferSize(0).build(line);

    /**
     * @param isRaw whether text that looks like a formula is written without a leading apostrophe
     */
    public CsvPrinter(PrintStream out, boolean isRaw) {
        this.out = out;
        this.isRaw = isRaw;
    }

    @Override
    public void columns(List<ResultColumn> columns) {
        print(columns.stream().map(ResultColumn::name).toList());
    }

    @Override
    public boolean row(List<@Nullable Object> cells) {
        print(cells);
        return !out.checkError();
    }

    private void print(List<? extends @Nullable Object> cells) {
        csv.writeRecord(cells.stream().map(this::field).toList());
        out.print(line);
        line.getBuffer().setLength(0);
    }

    private @Nullable String field(@Nullable Object cell) {
        if (cell == null) {
            return null;
        }
        String text = Text.of(cell);
        boolean isFormula =
                !isRaw && !(cell instanceof Number) && FORMULA.matcher(text).lookingAt();
        return isFormula ? "'" + text : text;
    }
}
