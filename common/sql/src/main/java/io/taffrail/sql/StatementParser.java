package io.taffrail.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lets the engine's own parser decide whether a statement only reads. */
record StatementParser(Connection engine) {

    private static final Pattern EXPLAIN =
            Pattern.compile("\\s*EXPLAIN(\\s+ANALYZE)?\\s", Pattern.CASE_INSENSITIVE);

    private static final Pattern END = Pattern.compile("[;\\s]+$");

    /** Since 2.0 a SELECT may begin with parts that write. */
    private static final Pattern WRITING =
            Pattern.compile("\"(INSERT|UPDATE|DELETE|MERGE|COPY|CREATE|ALTER|DROP)\\w*_NODE\"");

    /**
     * The statement as a tree.
     *
     * @throws SqlFailure when there is not exactly one, or when it would do more than read
     * @throws SQLException when it is not understood
     */
    JsonNode parse(String statement) throws SQLException {
        Matcher explain = EXPLAIN.matcher(statement);
        if (explain.lookingAt()) {
            return parse(statement.substring(explain.end()));
        }
        JsonNode tree = tree(statement);
        if (isOther(tree)) {
            // DESCRIBE, SHOW and SUMMARIZE are queries where a table may stand.
            JsonNode asTable = tree("FROM (" + END.matcher(statement).replaceFirst("") + "\n)");
            tree = asTable.path("error").asBoolean(true) ? tree : asTable;
        }
        if (isOther(tree) || WRITING.matcher(tree.toString()).find()) {
            throw new SqlFailure(
                    "only read-only statements are supported: SELECT, WITH, FROM, DESCRIBE, SUMMARIZE, SHOW"
                            + " TABLES and EXPLAIN");
        }
        if (tree.path("error").asBoolean(false)) {
            throw new SQLException(
                    tree.path("error_message").asString("the statement cannot be parsed"));
        }
        int statements = tree.path("statements").size();
        if (statements != 1) {
            throw new SqlFailure(
                    statements == 0
                            ? "the statement is empty: enter one, such as SELECT * FROM orders LIMIT 5"
                            : "found " + statements + " statements: run one at a time");
        }
        return tree;
    }

    /** Whether it was understood, and is no query. */
    private static boolean isOther(JsonNode tree) {
        return tree.path("error").asBoolean(false)
                && !tree.path("error_type").asString("").equals("parser");
    }

    private JsonNode tree(String statement) throws SQLException {
        String tree = ask("SELECT json_serialize_sql(?::VARCHAR)", statement);
        try {
            return JsonMapper.shared().readTree(tree);
        } catch (JacksonException e) {
            throw new SqlFailure(
                    "the statement is nested too deeply: move part of it into a WITH clause", e);
        }
    }

    /** The only cell of an answer as text. */
    String ask(String question, String parameter) throws SQLException {
        try (PreparedStatement asked = engine.prepareStatement(question)) {
            asked.setString(1, parameter);
            try (ResultSet answer = asked.executeQuery()) {
                return answer.next() ? String.valueOf(answer.getString(1)) : "";
            }
        }
    }
}
