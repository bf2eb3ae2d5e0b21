package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The types and values that a reader finds in a Parquet file. */
class ParquetResultTest {

    @TempDir Path spill;

    private Path write(String statement) {
        Path file = spill.resolve("it's.parquet");
        try (var engine =
                new SqlEngine(MemoryTopics.ofShop(), new EngineLimits(256 << 20, 2, spill))) {
            engine.writeParquet(statement, file);
        }
        return file;
    }

    private static String read(Path file, String expression) throws SQLException {
        try (Connection reader = DriverManager.getConnection("jdbc:duckdb:");
                var query =
                        reader.prepareStatement(
                                "SELECT ("
                                        + expression
                                        + ")::VARCHAR FROM read_parquet(?, file_row_number = true)")) {
            query.setString(1, file.toString());
            ResultSet rows = query.executeQuery();
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    9007199254740993                             | BIGINT 9007199254740993
                    sum(9007199254740993)                        | DECIMAL(38,0) 9007199254740993
                    [{n: sum(9007199254740993), d: 1.2345}]      | STRUCT(n DECIMAL(38,0), d DECIMAL(5,4))[] [{'n': 9007199254740993, 'd': 1.2345}]
                    12345678901234567890.12345                   | DECIMAL(25,5) 12345678901234567890.12345
                    TIMESTAMP_NS '2026-01-02 03:04:05.123456789' | TIMESTAMP_NS 2026-01-02 03:04:05.123456789
                    INTERVAL '-1 microsecond'                    | VARCHAR -00:00:00.000001
                    TIMETZ '12:00:00+02'                         | VARCHAR 12:00:00+02
                    MAP {'a': DATE '2026-01-02'}                 | MAP(VARCHAR, DATE) {a=2026-01-02}
                    (1, 'a')                                     | STRUCT("0" INTEGER, "1" VARCHAR) {'0': 1, '1': a}
                    union_value(n := 1)                          | JSON {"n":1}
                    'a'::ENUM('a', 'b')                          | VARCHAR a
                    unhex('ff')                                  | BLOB \\xFF
                    NULL::BOOLEAN                                | BOOLEAN
                    """)
    void aValueIsExact(String expression, String expected) throws SQLException {
        assertThat(
                        read(
                                write("SELECT " + expression + " AS v"),
                                "concat_ws(' ', typeof(v), v::VARCHAR)"))
                .isEqualTo(expected);
    }

    @Test
    void aTopicKeepsItsColumns() throws SQLException {
        assertThat(
                        read(
                                write("FROM orders; -- all"),
                                "sum(total)::DOUBLE, max(items[1].id), count(paid)"))
                .isEqualTo("(22.5, 1, 2)");
        assertThat(read(write("FROM orders WHERE false"), "count(customer)")).isEqualTo("0");
    }

    @Test
    void theOrderIsKeptAcrossRowGroups() throws SQLException {
        Path file = write("SELECT 599999 - range AS n FROM range(600000) ORDER BY n");

        assertThat(read(file, "count_if(n = file_row_number)")).isEqualTo("600000");
    }

    @Test
    void whatCannotBeWrittenIsAnError() {
        assertThatThrownBy(() -> write("SELECT 170141183460469231731687303715884105727"))
                .hasMessageContaining("DECIMAL(38,0)");
        assertThatThrownBy(() -> write("SELECT customer::INT FROM orders"))
                .hasMessageContaining("LINE 1:");
        assertThatThrownBy(() -> write("EXPLAIN FROM orders"))
                .hasMessageContaining("another format");
    }

    @Test
    void aQueryCannotAccessFiles(@TempDir Path other) throws IOException {
        Path file = Files.writeString(other.resolve("a.csv"), "mine");

        for (String statement :
                List.of("FROM read_text('%s')", "COPY orders TO '%s'", "SELECT 1)) TO '%s' --")) {
            assertThatThrownBy(() -> write(statement.formatted(file)))
                    .isInstanceOf(SqlFailure.class);
        }
        assertThat(file).hasContent("mine");
    }
}
