package io.taffrail.controller.projection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.Driver;
import org.h2.api.ErrorCode;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.tx.Transaction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * An H2 file that is replaced when it cannot be read. H2 reads pages on demand, so any statement
 * can be the first to find damage. Any thread reports it, and the writer replaces the file. The
 * lock keeps the pool from reopening the file meanwhile.
 */
final class DatabaseFile extends SimpleDriverDataSource {

    static final String URL_PREFIX = "jdbc:h2:file:";
    static final String SUFFIX = ".mv.db";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseFile.class);

    private static final Set<Integer> DAMAGE =
            Set.of(
                    // H2 stores a table's definition as text, without a checksum.
                    ErrorCode.COLUMN_NOT_FOUND_1,
                    ErrorCode.FILE_CORRUPTED_1,
                    ErrorCode.FILE_VERSION_ERROR_1,
                    ErrorCode.GENERAL_ERROR_1,
                    ErrorCode.IO_EXCEPTION_1,
                    ErrorCode.ROW_NOT_FOUND_IN_PRIMARY_INDEX,
                    ErrorCode.ROW_NOT_FOUND_WHEN_DELETING_1);

    /** H2 reports these with the same codes, but they must not cost the history. */
    private static final Set<Integer> TEMPORARY =
            Set.of(
                    DataUtils.ERROR_WRITING_FAILED,
                    DataUtils.ERROR_CLOSED,
                    DataUtils.ERROR_FILE_LOCKED);

    private final Path path;
    private final AtomicReference<@Nullable Exception> damage = new AtomicReference<>();
    private volatile int loginTimeoutS;
    private volatile Runnable onDamage = () -> {};

    DatabaseFile(String jdbcUrl, String user, String password) {
        super(Driver.load(), jdbcUrl, user, password);
        this.path = Path.of(jdbcUrl.substring(URL_PREFIX.length()).split(";", 2)[0] + SUFFIX);
    }

    void onDamage(Runnable listener) {
        onDamage = listener;
    }

    @Override
    protected synchronized Connection getConnectionFromDriver(Properties properties)
            throws SQLException {
        try {
            return super.getConnectionFromDriver(properties);
        } catch (SQLException failure) {
            report(failure);
            throw failure;
        }
    }

    /** The pool waits this many seconds for a connection that is opening when it closes. */
    @Override
    public int getLoginTimeout() {
        return loginTimeoutS;
    }

    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutS = seconds;
    }

    /**
     * H2 2.5.252 does not finish a commit that a crash has interrupted, and the next write of one
     * of its rows then spins forever. No other thread may be writing.
     */
    static boolean hasInterruptedCommit(Connection connection) throws SQLException {
        return connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session
                && session
                        .getDatabase()
                        .getStore()
                        .getTransactionStore()
                        .getOpenTransactions()
                        .stream()
                        .anyMatch(each ->
                                each.getStatus() == Transaction.STATUS_COMMITTED
                                        && each.hasChanges());
    }

    void report(SQLException failure) {
        if (isDamage(failure)) {
            markDamaged(failure);
        }
    }

    void markDamaged(Exception failure) {
        if (Files.exists(path) && damage.compareAndSet(null, failure)) {
            onDamage.run();
        }
    }

    private static boolean isDamage(SQLException failure) {
        // The exception of a batch has no cause, unlike that of its first failed row.
        SQLException first =
                failure instanceof BatchUpdateException && failure.getNextException() != null
                        ? failure.getNextException()
                        : failure;
        for (Throwable cause = first; cause != null; cause = cause.getCause()) {
            if (cause instanceof VirtualMachineError
                    || cause instanceof InterruptedException
                    || cause instanceof ClosedChannelException
                    || cause instanceof FileSystemException
                    || (cause instanceof MVStoreException store
                            && TEMPORARY.contains(store.getErrorCode()))) {
                return false;
            }
        }
        return DAMAGE.contains(first.getErrorCode());
    }

    /** If it returns true, all connections are closed, and the next opens an empty database. */
    synchronized boolean replaceIfDamaged() {
        Exception failure = damage.get();
        if (failure == null) {
            return false;
        }
        try (var connection = getConnection();
                var statement = connection.createStatement()) {
            statement.execute("shutdown immediately");
        } catch (SQLException e) {
            // The database is not open.
        }
        Path aside = Path.of(path + ".damaged");
        try {
            Files.move(path, aside, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the damaged database " + path + " cannot be moved: delete it", e);
        }
        damage.set(null);
        LOG.warn(
                "the projection database {} is damaged and was moved to {}; rebuilding it from the metadata"
                        + " log: {}",
                path,
                aside.getFileName(),
                failure.getMessage());
        return true;
    }
}
