package io.taffrail.sql;

import io.taffrail.sql.ResultSink.ResultColumn;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.duckdb.DuckDBFunctions;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Answers a statement over topics with DuckDB, in this process. Topics become views when the engine
 * says that it lacks a table. It can read topics and nothing else: no files, no network, no
 * extensions and no settings.
 */
public final class SqlEngine implements AutoCloseable {

    /** How the engine names what it lacks; a name like that of a file is one to it. */
    private static final Pattern MISSING =
            Pattern.compile(
                    "Table with name \"?(.+?)\"? does not exist"
                            + "|Cannot (?:access|open) file \"(.+?)\"");

    private static final Pattern SHOW_TABLES =
            Pattern.compile("\\s*SHOW\\s+(ALL\\s+)?TABLES[\\s;]*", Pattern.CASE_INSENSITIVE);

    private final Topics topics;
    private final RecordsFunction records;
    private final Connection engine;
    private final StatementParser parser;
    private final Set<String> views = new HashSet<>();
    private volatile @Nullable Statement running;
    private volatile boolean isCancelled;

    /**
     * @throws SqlFailure where DuckDB does not run
     */
    public SqlEngine(Topics topics, EngineLimits limits) {
        this.topics = topics;
        this.records = new RecordsFunction(limits.threads());
        try {
            this.engine = open(limits);
            this.parser = new StatementParser(engine);
        } catch (LinkageError | IllegalStateException e) {
            throw new SqlFailure(
                    "SQL requires DuckDB, whose native library could not be loaded (%s). Use a build of Taffrail for this platform. SQL is not available on arm64 with musl."
                            .formatted(e.getCause() == null ? e : e.getCause()),
                    e);
        } catch (SQLException e) {
            throw new SqlFailure(String.valueOf(e.getMessage()), e);
        }
    }

    private Connection open(EngineLimits limits) throws SQLException {
        var settings = new Properties();
        settings.setProperty("memory_limit", limits.memoryBytes() + "B");
        settings.setProperty("threads", Integer.toString(limits.threads()));
        settings.setProperty("temp_directory", limits.spill().toString());
        // Several threads can then read, and results need not wait for each other.
        settings.setProperty("preserve_insertion_order", "false");
        settings.setProperty("jdbc_stream_results", "true");
        // From the start on: the engine then excepts the folder above.
        settings.setProperty("enable_external_access", "false");
        settings.setProperty("autoinstall_known_extensions", "false");
        settings.setProperty("autoload_known_extensions", "false");
        settings.setProperty("allow_community_extensions", "false");
        Connection opened = DriverManager.getConnection("jdbc:duckdb:", settings);
        try (Statement statement = opened.createStatement()) {
            DuckDBFunctions.tableFunction()
                    .withName(RecordsFunction.NAME)
                    .withParameter(Integer.class)
                    .withProjectionPushdown()
                    .withFunction(records)
                    .register(opened);
            statement.execute("SET TimeZone = 'UTC'");
            // Of vectors that wait to be read it counts the places, and not the texts.
            statement.execute("SET streaming_buffer_size = '1KB'");
            statement.execute("SET lock_configuration = true");
            return opened;
        } catch (SQLException e) {
            opened.close();
            throw e;
        }
    }

    /**
     * Runs one statement, and ends early when the sink wants no more.
     *
     * @throws SqlFailure when it cannot be answered
     * @throws RuntimeException what a reader of records threw
     */
    public void run(String statement, ResultSink sink) {
        try {
            JsonNode tree = parser.parse(statement);
            if (SHOW_TABLES.matcher(statement).matches()) {
                showTopics();
            }
            try (PreparedStatement prepared = prepare(statement, tree)) {
                running = prepared;
                if (!isCancelled) {
                    try (ResultSet rows = prepared.executeQuery()) {
                        pass(rows, sink);
                    }
                }
            } finally {
                running = null;
            }
        } catch (SQLException e) {
            throw failure(statement, e);
        }
    }

    /** Ends the statement that runs, from another thread. */
    public void cancel() {
        isCancelled = true;
        records.stop();
        Statement now = running;
        if (now != null) {
            try {
                now.cancel();
            } catch (SQLException e) {
                // It has ended by itself.
                return;
            }
        }
    }

    /** What the answer does not say: values that did not fit into their columns. */
    public List<String> notes() {
        return records.tables().stream()
                .flatMap(table -> table.misfits().notes(table.topic()).stream())
                .toList();
    }

    @Override
    public void close() {
        try {
            engine.close();
        } catch (SQLException e) {
            throw new SqlFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** The engine finds the tables of a statement; each that it lacks is a topic, or a mistake. */
    private PreparedStatement prepare(String statement, JsonNode tree) throws SQLException {
        while (true) {
            try {
                return engine.prepareStatement(statement);
            } catch (SQLException e) {
                Matcher missing = MISSING.matcher(String.valueOf(e.getMessage()));
                String table =
                        !missing.find()
                                ? null
                                : missing.group(1) == null ? missing.group(2) : missing.group(1);
                if (table == null || !views.add(table)) {
                    throw e;
                }
                requireOneSpelling(table, tree);
                addTopic(table, new TimeBound(parser, tree).of(table));
            }
        }
    }

    /** Topics may differ in upper and lower case only, and tables cannot. */
    private static void requireOneSpelling(String table, JsonNode tree) {
        for (String other : tree.findValuesAsString("table_name")) {
            if (other.equalsIgnoreCase(table) && !other.equals(table)) {
                throw new SqlFailure(
                        ("%s and %s are the same table name in SQL: spell the name consistently, or query one topic"
                                        + " at a time")
                                .formatted(table, other));
            }
        }
    }

    private void addTopic(String name, OptionalLong sinceMs) throws SQLException {
        Optional<String> topic = Names.find(name, topics.names());
        if (topic.isEmpty()) {
            topics.onUnknown(name);
            throw new SqlFailure(
                    "there is no topic " + name + similar(name) + "; SHOW TABLES lists the topics");
        }
        TopicTable table = TopicTable.of(topic.get(), topics.open(topic.get(), sinceMs));
        execute(
                "CREATE VIEW %s AS SELECT %s FROM %s"
                        .formatted(
                                Names.quoted(name),
                                table.columns().expressions(),
                                records.call(table)));
    }

    private void execute(String statement) throws SQLException {
        try (Statement executed = engine.createStatement()) {
            executed.execute(statement);
        }
    }

    /** The engine then lists them as it would list tables. */
    private void showTopics() throws SQLException {
        for (String topic : topics.names()) {
            if (!topic.startsWith("__")) {
                execute("CREATE VIEW IF NOT EXISTS " + Names.quoted(topic) + " AS SELECT 1");
            }
        }
    }

    private String similar(String name) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement ranked =
                engine.prepareStatement(
                        "SELECT jaro_winkler_similarity(lower(?::VARCHAR), lower(?::VARCHAR)) > 0.8")) {
            for (String topic : topics.names()) {
                ranked.setString(1, name);
                ranked.setString(2, topic);
                try (ResultSet answer = ranked.executeQuery()) {
                    if (answer.next() && answer.getBoolean(1)) {
                        names.add(topic);
                    }
                }
            }
        }
        names.sort(null);
        return names.isEmpty()
                ? ""
                : ": did you mean "
                        + String.join(" or ", names.subList(0, Math.min(3, names.size())));
    }

    private void pass(ResultSet rows, ResultSink sink) throws SQLException {
        ResultSetMetaData types = rows.getMetaData();
        List<ResultColumn> columns = new ArrayList<>();
        for (int i = 1; i <= types.getColumnCount(); i++) {
            columns.add(new ResultColumn(types.getColumnName(i), types.getColumnTypeName(i)));
        }
        sink.columns(columns);
        boolean isWanted = true;
        while (isWanted && rows.next()) {
            // The driver's own cancellation does not end an answer that is being read.
            if (isCancelled) {
                throw new SqlFailure(RecordsFunction.STOPPED);
            }
            List<@Nullable Object> cells = new ArrayList<>(columns.size());
            for (int i = 1; i <= columns.size(); i++) {
                cells.add(Cells.of(rows, i));
            }
            isWanted = sink.row(cells);
        }
    }

    private RuntimeException failure(String statement, SQLException e) {
        RuntimeException reader = records.failure();
        if (reader != null) {
            return reader;
        }
        String message = String.valueOf(e.getMessage()).strip();
        return new SqlFailure(message + Names.hint(statement, message, topics.names()), e);
    }
}
