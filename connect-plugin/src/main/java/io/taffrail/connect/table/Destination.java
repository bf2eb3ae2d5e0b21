package io.taffrail.connect.table;

import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.Dialect;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;

/** The table of a sink, read with the connector's own settings and libraries. */
public interface Destination {

    /**
     * @param reserved the columns that are written only if the record has them, such as those with
     *     a default
     * @param keys the sets of columns that are unique
     */
    record Table(Fields columns, Set<String> reserved, Set<Set<String>> keys) {
        static final Table MISSING = new Table(Fields.NONE, Set.of(), Set.of());
    }

    Dialect dialect();

    /** Empty if the table does not exist. It throws {@code Unavailable} if that is unknown. */
    Optional<Table> read();

    /** Checks what {@link #read} does not use. */
    default void checkAccess() {}

    static Destination of(Class<?> sink, Map<String, String> connector) {
        return switch (sink.getSimpleName()) {
            case "JdbcSinkConnector" -> new PostgresTable(sink.getClassLoader(), connector);
            case "IcebergSinkConnector" -> new IcebergTable(sink.getClassLoader(), connector);
            default ->
                    throw new ConfigException(
                            "TableRow does not support "
                                    + sink.getName()
                                    + ". Use TaffrailConverter instead.");
        };
    }
}
