package io.taffrail.schema.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a text into rows with FastCSV, and limits their size. */
final class Rows {
    /** The column limit of a spreadsheet. */
    private static final int COLUMNS_MAX = 16_384;

    private final Cells cells = new Cells();
    private final Iterator<Row> rows;
    private final int rowCharsMax;

    Rows(Reader text, char separator, int rowCharsMax) {
        this.rowCharsMax = rowCharsMax;
        this.rows =
                CsvReader.builder()
                        .fieldSeparator(separator)
                        .skipEmptyLines(false)
                        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .allowUnclosedQuote(false)
                        .maxBufferSize(rowCharsMax + 16 * 1024)
                        .build(cells, text)
                        .iterator();
    }

    /** The next row that is not blank, or null at the end of the text. */
    @Nullable Row next() {
        try {
            while (rows.hasNext()) {
                Row row = rows.next();
                if (!row.isBlank()) {
                    return row;
                }
            }
            return null;
        } catch (CsvParseException e) {
            // FastCSV also wraps the failures of the handler and of the text's decoder.
            if (e.getCause() instanceof RuntimeException cause
                    && !(cause instanceof CsvParseException)) {
                throw cause;
            }
            throw new CsvException(
                    ("The row on line %d has a misplaced or unclosed quote, or more than %d characters."
                                    + " Enclose the whole cell in quotes, and double each quote inside it.")
                            .formatted(cells.line, rowCharsMax));
        }
    }

    private final class Cells extends AbstractBaseCsvCallbackHandler<Row> {
        private long line = 1;
        private List<String> texts = new ArrayList<>();
        private BitSet quoted = new BitSet();
        private long chars;

        @Override
        protected void handleBegin(long startingLine) {
            line = startingLine;
            texts = new ArrayList<>(texts.size());
            quoted = new BitSet();
            chars = 0;
        }

        @Override
        protected void handleField(
                int index, char[] buffer, int from, int length, boolean isQuoted) {
            chars += length;
            if (chars > rowCharsMax || index >= COLUMNS_MAX) {
                throw new CsvException(
                        "The row on line %d exceeds the limit of %d characters or %d cells. Check its quotes, or shorten it."
                                .formatted(line, rowCharsMax, COLUMNS_MAX));
            }
            quoted.set(index, isQuoted);
            texts.add(length == 0 ? "" : new String(buffer, from, length));
        }

        @Override
        protected Row buildRecord() {
            return new Row(line, texts, quoted);
        }
    }
}
