package io.taffrail.controller.projection;

import com.zaxxer.hikari.HikariDataSource;
import io.taffrail.kernel.runtime.Clock;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Opens the database and creates its tables. Almost all of their content can be rebuilt from the
 * log, so tables with another layout are dropped and refilled, and a damaged file is moved aside
 * and replaced. Neither prevents the controller from starting. Nor does an unavailable database
 * server: the writer creates the tables when it returns.
 */
public final class ProjectionDatabase {

    /** Must change whenever {@code projection.sql} changes. */
    private static final int LAYOUT = 1;

    private static final List<String> TABLES =
            List.of(
                    "projection_layout",
                    "projection_position",
                    "topic_view",
                    "partition_view",
                    "node_view",
                    "config_view",
                    "history_event");

    /**
     * SQLSTATE class 08, and PostgreSQL's states for a server that is starting, stopping or out of
     * connections.
     */
    private static final Pattern UNAVAILABLE = Pattern.compile("08.*|57P0[123]|53300");

    /** How long a query waits for a connection. */
    private static final long CONNECTION_TIMEOUT_MS = 5_000;

    private ProjectionDatabase() {}

    /**
     * @param connectionsMax the limit on concurrent queries; additional ones wait
     */
    public static HikariDataSource open(
            String jdbcUrl, String user, String password, int connectionsMax) {
        HikariDataSource source = pool(jdbcUrl, user, password, connectionsMax);
        try {
            prepare(source);
        } catch (RuntimeException failure) {
            if (replaceIfDamaged(source)) {
                prepareIfPossible(source);
            } else if (!isUnavailable(failure)) {
                source.close();
                throw failure;
            }
        }
        return source;
    }

    private static void prepareIfPossible(HikariDataSource source) {
        try {
            prepare(source);
        } catch (DataAccessException fullDisk) {
            // The writer retries, and reports the cause.
        }
    }

    /** The tailer also rebuilds a file in which a query has found damage. */
    public static ProjectionTailer tailer(
            HikariDataSource source, Clock clock, int historyEventsMax, int queuedEventsMax) {
        var tailer = new ProjectionTailer(writer(source, historyEventsMax), clock, queuedEventsMax);
        if (source.getDataSource() instanceof DatabaseFile file) {
            file.onDamage(tailer::refresh);
        }
        return tailer;
    }

    static ProjectionWriter writer(HikariDataSource source, int historyEventsMax) {
        return new ProjectionWriter(
                new ProjectionTables(new JdbcTemplate(source)),
                new TransactionTemplate(new JdbcTransactionManager(source)),
                () -> replaceIfDamaged(source),
                () -> prepare(source),
                historyEventsMax);
    }

    private static boolean replaceIfDamaged(HikariDataSource source) {
        boolean isReplaced =
                source.getDataSource() instanceof DatabaseFile file && file.replaceIfDamaged();
        if (isReplaced && source.isRunning()) {
            source.getHikariPoolMXBean().softEvictConnections();
        }
        return isReplaced;
    }

    private static HikariDataSource pool(
            String jdbcUrl, String user, String password, int connectionsMax) {
        var source = new HikariDataSource();
        source.setPoolName("projection");
        source.setJdbcUrl(jdbcUrl);
        source.setUsername(user);
        source.setPassword(password);
        source.setMaximumPoolSize(connectionsMax);
        source.setMinimumIdle(1);
        source.setConnectionTimeout(CONNECTION_TIMEOUT_MS);
        Consumer<SQLException> onFailure = _ -> {};
        if (jdbcUrl.startsWith(DatabaseFile.URL_PREFIX)) {
            var file = new DatabaseFile(jdbcUrl, user, password);
            source.setDataSource(file);
            onFailure = file::report;
        }
        source.setExceptionOverride(new ClosedDatabase(onFailure));
        return source;
    }

    private static void prepare(HikariDataSource source) {
        var jdbc = new JdbcTemplate(source);
        ConnectionCallback<Boolean> isInterrupted = DatabaseFile::hasInterruptedCommit;
        if (source.getDataSource() instanceof DatabaseFile file
                && Boolean.TRUE.equals(jdbc.execute(isInterrupted))) {
            var damage = new IllegalStateException("a crash or a full disk interrupted a commit");
            file.markDamaged(damage);
            throw damage;
        }
        if (layout(jdbc) != LAYOUT) {
            jdbc.execute("drop table if exists " + String.join(", ", TABLES));
            new ResourceDatabasePopulator(
                            new ClassPathResource("projection.sql", ProjectionDatabase.class))
                    .execute(source);
            jdbc.update("insert into projection_layout (version) values (?)", LAYOUT);
        } else if (source.getDataSource() instanceof DatabaseFile file) {
            // H2 opens a file without the tables whose root page it cannot read.
            try {
                TABLES.forEach(table -> jdbc.execute("select 1 from " + table + " where false"));
            } catch (BadSqlGrammarException noSuchTable) {
                file.markDamaged(noSuchTable);
                throw noSuchTable;
            }
        }
    }

    private static int layout(JdbcTemplate jdbc) {
        try {
            Integer version =
                    jdbc.queryForObject(
                            "select max(version) from projection_layout", Integer.class);
            return version == null ? 0 : version;
        } catch (BadSqlGrammarException noSuchTable) {
            return 0;
        }
    }

    /** False for a wrong password or a missing driver, which a retry cannot fix. */
    private static boolean isUnavailable(RuntimeException failure) {
        return failure instanceof CannotGetJdbcConnectionException
                && failure.getCause() instanceof SQLException sql
                && UNAVAILABLE.matcher(String.valueOf(sql.getSQLState())).matches();
    }
}
