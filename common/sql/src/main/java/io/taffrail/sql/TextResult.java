package io.taffrail.sql;

import io.taffrail.sql.ResultSink.ResultColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBReadableVector;
import org.jspecify.annotations.Nullable;

/**
 * Reads a result as text that the engine has formatted. The driver's {@code ResultSet} cannot be
 * used: it ends silently when a streamed query fails, and its objects depend on the JVM's time
 * zone, reject the time 24:00 and drop fields of unnamed structs.
 */
final class TextResult {

    /** The line that an error message quotes, and the blanks before its caret. */
    private static final Pattern QUOTED_LINE =
            Pattern.compile("^LINE (\\d+)(: .*\\n)( *)\\^", Pattern.MULTILINE);

    private static final String BEFORE_STATEMENT = "FROM /* statement */ (\n";

    private final List<ResultColumn> columns;
    private final List<CellType> types;
    private final FetchCheck fetches;

    TextResult(List<ResultColumn> columns, FetchCheck fetches) {
        this.fetches = fetches;
        this.columns = columns;
        this.types = columns.stream().map(column -> CellType.parse(column.type())).toList();
    }

    List<ResultColumn> columns() {
        return columns;
    }

    /** EXPLAIN, which cannot be a subquery, returns only text. */
    private boolean isWrapped() {
        return !columns.stream().allMatch(column -> column.type().equals("VARCHAR"));
    }

    /** The query that returns the statement's rows as text. */
    String query(String statement, StatementParser parser) throws SQLException {
        return isWrapped()
                ? select(cells(i -> types.get(i).expression("#" + (i + 1))), statement, parser)
                : statement;
    }

    /** A query that computes every cell of the statement, and returns one row at the end. */
    String checksumQuery(String statement, StatementParser parser) throws SQLException {
        return select("bit_xor(hash(" + cells(i -> "#" + (i + 1)) + "))", statement, parser);
    }

    private String cells(IntFunction<String> cell) {
        return IntStream.range(0, types.size()).mapToObj(cell).collect(Collectors.joining(", "));
    }

    /** Selects from the statement, such that {@link #reason} can correct line numbers. */
    static String select(String cells, String statement, StatementParser parser)
            throws SQLException {
        return BEFORE_STATEMENT + parser.withoutEnd(statement) + "\n) SELECT " + cells;
    }

    /** The message of a query's failure, with the line numbers of the user's statement. */
    static String reason(String query, SQLException failure) {
        String message = String.valueOf(failure.getMessage()).replaceFirst("^Query failed: ", "");
        if (!query.contains(BEFORE_STATEMENT)) {
            return message;
        }
        return QUOTED_LINE
                .matcher(message)
                .replaceFirst(found -> {
                    String line = Long.toString(Long.parseLong(found.group(1)) - 1);
                    int blanks = found.group(3).length() - found.group(1).length() + line.length();
                    return "LINE " + line + "$2" + " ".repeat(Math.max(0, blanks)) + "^";
                });
    }

    /**
     * @param rows returns false when it wants no more
     * @return whether all rows were read
     */
    boolean read(DuckDBChunkedResult chunks, Predicate<List<@Nullable Object>> rows)
            throws SQLException {
        while (chunks.nextChunk()) {
            DuckDBDataChunkReader chunk = chunks.chunk();
            for (long row = 0; row < chunk.rowCount(); row++) {
                List<@Nullable Object> cells = new ArrayList<>(types.size());
                for (int i = 0; i < types.size(); i++) {
                    DuckDBReadableVector vector = chunk.vector(i);
                    cells.add(vector.isNull(row) ? null : types.get(i).cell(vector.getString(row)));
                }
                if (!rows.test(cells)) {
                    return false;
                }
            }
        }
        fetches.requireSuccess(chunks);
        return true;
    }
}
