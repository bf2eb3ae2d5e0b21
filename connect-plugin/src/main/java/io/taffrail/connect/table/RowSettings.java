package io.taffrail.connect.table;

import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.TypeNotation;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of the transform.
 *
 * @param columns the types of the columns that the table does not have yet
 * @param key the columns that identify a row; empty for one row per record
 * @param keysMatch whether a record's key has the values of those columns
 * @param isOnlyTask several tasks could choose different types for a new column
 */
public record RowSettings(Fields columns, List<String> key, boolean keysMatch, boolean isOnlyTask) {

    private static final String COLUMNS = "columns";
    private static final String KEY = "key.fields";
    private static final String KEYS_MATCH = "keys.match";

    public static final ConfigDef DEFINITION =
            new ConfigDef()
                    .define(
                            COLUMNS,
                            Type.STRING,
                            "{}",
                            Importance.HIGH,
                            "The types of new columns, such as {\"id\":\"long\"}.")
                    .define(
                            KEY,
                            Type.LIST,
                            "",
                            Importance.HIGH,
                            "The columns that identify a row in PostgreSQL. By default, each record is a row.")
                    .define(
                            KEYS_MATCH,
                            Type.BOOLEAN,
                            true,
                            Importance.MEDIUM,
                            "If true, a record's key must have the values of key.fields. If false, tombstones are rejected.");

    public static RowSettings of(Map<String, ?> transform, Map<String, String> connector) {
        for (String converter : List.of("key.converter", "value.converter", "header.converter")) {
            if (!connector.getOrDefault(converter, "").contains("ByteArray")) {
                throw new ConfigException(
                        "TableRow decodes records itself. Set "
                                + converter
                                + " to org.apache.kafka.connect.converters.ByteArrayConverter.");
            }
        }
        String last = connector.getOrDefault("transforms", "").replaceFirst(".*,", "").strip();
        if (!connector.getOrDefault("transforms." + last + ".type", "").endsWith("TableRow")) {
            throw new ConfigException(
                    "TableRow must be the last of the transforms, because it checks what the sink gets.");
        }
        var parsed = new AbstractConfig(DEFINITION, transform, false);
        return new RowSettings(
                TypeNotation.parse(parsed.getString(COLUMNS)),
                parsed.getList(KEY),
                parsed.getBoolean(KEYS_MATCH),
                connector.getOrDefault("tasks.max", "1").strip().equals("1"));
    }
}
