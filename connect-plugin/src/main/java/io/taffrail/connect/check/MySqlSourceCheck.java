package io.taffrail.connect.check;

import io.taffrail.connect.table.Jdbc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/** Rejects the tables that Debezium would ignore, or copy without a key. */
final class MySqlSourceCheck {

    private MySqlSourceCheck() {}

    static void run(ClassLoader plugin, Map<String, String> connector, List<String> tables) {
        Map<String, String> settings =
                new HashMap<>(Utils.entriesWithPrefix(connector, "database."));
        settings.put("sslMode", settings.getOrDefault("ssl.mode", "preferred"));
        var database =
                new Jdbc(
                        plugin,
                        "jdbc:mysql://%s:%s/"
                                .formatted(settings.get("hostname"), settings.get("port")),
                        settings);
        for (String table : tables) {
            if (database.query(
                            "select 1 from information_schema.statistics where index_name = 'PRIMARY' and table_schema = ? and table_name = ?",
                            table.split("\\.", 2))
                    .isEmpty()) {
                throw new ConfigException(
                        "Table "
                                + table
                                + " does not exist, or has no primary key, which its records need as their key.");
            }
        }
    }
}
