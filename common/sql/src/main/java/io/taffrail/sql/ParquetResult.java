package io.taffrail.sql;

import io.taffrail.sql.ResultSink.ResultColumn;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Has the engine write a result as Parquet. Some types are converted first, because the engine
 * would write a 128-bit integer as a double, and drop an interval's microseconds and a time's
 * offset.
 */
final class ParquetResult {

    private static final Pattern EXACT =
            Pattern.compile(
                    "BOOLEAN|U?(TINYINT|SMALLINT|INTEGER|BIGINT)|FLOAT|DOUBLE|DECIMAL|BLOB|UUID|JSON|DATE|TIME|TIMESTAMP.*");

    /** Each thread buffers a row group, which by default is limited only in rows. */
    private static final String OPTIONS = "FORMAT parquet, ROW_GROUP_SIZE_BYTES '32MB'";

    private ParquetResult() {}

    static String query(
            String statement, List<ResultColumn> columns, Path file, StatementParser parser)
            throws SQLException {
        String cells =
                IntStream.range(0, columns.size())
                        .mapToObj(i -> cell(i + 1, columns.get(i)))
                        .collect(Collectors.joining(", "));
        return "COPY (%s) TO '%s' (%s)"
                .formatted(
                        TextResult.select(cells, statement, parser),
                        file.toString().replace("'", "''"),
                        OPTIONS);
    }

    private static String cell(int position, ResultColumn column) {
        return "CAST(#%s AS %s) AS %s"
                .formatted(
                        position,
                        stored(CellType.parse(column.type())),
                        Names.quoted(column.name()));
    }

    private static String stored(CellType type) {
        List<String> parts = type.parts().stream().map(ParquetResult::stored).toList();
        return switch (type.name()) {
            case "LIST" -> parts.getFirst() + "[]";
            case "MAP" -> "MAP(" + String.join(", ", parts) + ")";
            case "STRUCT" ->
                    IntStream.range(0, parts.size())
                            .mapToObj(i -> Names.quoted(type.label(i)) + " " + parts.get(i))
                            .collect(Collectors.joining(", ", "STRUCT(", ")"));
            case "HUGEINT", "UHUGEINT" -> "DECIMAL(38,0)";
            case "UNION", "VARIANT" -> "JSON";
            default -> EXACT.matcher(type.name()).matches() ? type.declaration() : "VARCHAR";
        };
    }
}
