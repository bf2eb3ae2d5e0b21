package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The restrictions on statements. */
class SqlRulesTest {

    @TempDir private static Path directory;

    private final MemoryTopics topics = MemoryTopics.ofShop();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE t (a INT)",
                "INSERT INTO orders VALUES (1)",
                "DROP VIEW orders",
                "SET memory_limit = '100GB'",
                "PRAGMA threads = 90",
                "INSTALL httpfs",
                "LOAD httpfs",
                "CALL pragma_version()",
                "EXPLAIN ANALYZE CREATE TABLE t (a INT)",
                "FROM enable_logging()",
                "FROM query('FROM enable_logging()')",
                "FROM query('FROM enable_' || 'logging()')",
                "/* c */ EXPLAIN CREATE TABLE t (a INT)",
                "SELECT 1; SELECT 2",
                "SELECT 1) ; SELECT (2",
                ""
            })
    void onlyASingleReadOnlyStatementIsAccepted(String statement) {
        assertThatThrownBy(() -> rows(statement)).isInstanceOf(SqlFailure.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM orders WHERE customer <> 'CREATE_NODE'",
                "SELECT count(*) AS \"INSERT_QUERY_NODE\" FROM orders",
                "SELECT count(*) FROM orders WHERE customer <> ';--'; -- the end; really",
                "; SELECT count(*) FROM orders -- a; comment\n WHERE true;;"
            })
    void stringsNamesAndCommentsAreNotStatements(String statement) {
        assertThat(rows(statement)).containsExactly(List.of(3L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/* c */ EXPLAIN SELECT 1",
                "-- c\nEXPLAIN /* d */ ANALYZE SELECT 1",
                "SELECT 1e400",
                "FROM query('SELECT 1')",
                "PIVOT orders ON customer IN ('ada') USING count(*) GROUP BY key"
            })
    void unusualQueriesAreAccepted(String statement) {
        assertThat(rows(statement)).isNotEmpty();
    }

    @Test
    void noStatementSeesAFile() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret.csv"), "secret\nword\n");
        Path made = directory.resolve("made.csv");
        List<String> attempts =
                List.of(
                        "SELECT * FROM '%s'",
                        "SELECT * FROM read_csv('%s')",
                        "SELECT * FROM read_text('%s')",
                        "SELECT * FROM read_blob('%s')",
                        "SELECT * FROM sniff_csv('%s')",
                        "SELECT * FROM glob('%s')",
                        "SELECT * FROM query('FROM read_text(''%s'')')",
                        "SELECT * FROM json_execute_serialized_sql(json_serialize_sql('FROM"
                                + " read_text(''%s'')'))",
                        "COPY (SELECT 1) TO '" + made + "'",
                        "ATTACH '" + made + "' AS a",
                        "EXPORT DATABASE '" + directory.resolve("all") + "'");

        for (String attempt : attempts) {
            String statement = attempt.formatted(secret);
            assertThatThrownBy(() -> rows(statement))
                    .as(statement)
                    .isInstanceOf(SqlFailure.class)
                    .message()
                    .doesNotContain("word");
        }
        try (var files = Files.list(directory)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(secret);
        }
    }

    private List<List<Object>> rows(String statement) {
        return EngineOfTests.rows(topics, statement);
    }
}
