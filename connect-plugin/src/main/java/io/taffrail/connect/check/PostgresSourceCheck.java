package io.taffrail.connect.check;

import io.taffrail.connect.table.Jdbc;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Rejects the tables whose changes Debezium would omit or copy incompletely, without an error. */
final class PostgresSourceCheck {

    private static final String TABLE =
"""
select exists (select from pg_index where indrelid = c.oid and indisprimary),
  relkind = 'r',
  relreplident = 'f' or relreplident = 'd' and reltoastrelid = 0,
  exists (select from pg_publication p where pubname = ? and not exists (
    select from pg_publication_tables t where t.pubname = p.pubname and schemaname = nspname and tablename = relname)),
  format('%I.%I', nspname, relname),
  (select string_agg(nspname || '.' || relname || '.' || attname, ',') from pg_attribute where attrelid = c.oid and attgenerated <> '' and not attisdropped)
from pg_class c join pg_namespace n on n.oid = relnamespace where nspname || '.' || relname = ?
""";

    private PostgresSourceCheck() {}

    static void run(ClassLoader plugin, Map<String, String> connector, List<String> tables) {
        Map<String, String> settings = Utils.entriesWithPrefix(connector, "database.");
        var database =
                new Jdbc(
                        plugin,
                        "jdbc:postgresql://%s:%s/%s"
                                .formatted(
                                        settings.get("hostname"),
                                        settings.get("port"),
                                        URLEncoder.encode(
                                                settings.getOrDefault("dbname", ""),
                                                StandardCharsets.UTF_8)),
                        settings);
        List<String> problems = new ArrayList<>();
        if (!database.holds("current_setting('wal_level') = 'logical'")) {
            problems.add(
                    "The database does not log its changes. Run ALTER SYSTEM SET wal_level = logical, and restart it.");
        }
        for (String table : tables) {
            List<List<String>> found =
                    database.query(TABLE, connector.getOrDefault("publication.name", ""), table);
            String problem =
                    found.isEmpty()
                            ? "does not exist. Names are case-sensitive."
                            : problem(
                                    found.getFirst(),
                                    connector.getOrDefault("column.exclude.list", ""));
            if (problem != null) {
                problems.add("Table " + table + " " + problem);
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join("\n", problems));
        }
    }

    private static @Nullable String problem(List<String> row, String excluded) {
        if (row.get(1).equals("f")) {
            return "is a view or is partitioned. Name its tables instead.";
        }
        if (row.get(0).equals("f")) {
            return "has no primary key, which its records need as their key. Add one.";
        }
        if (row.get(2).equals("f")) {
            return "omits unchanged long values from its updates. Run: ALTER TABLE "
                    + row.get(4)
                    + " REPLICA IDENTITY FULL";
        }
        if (!Stream.of(row.get(5).split(",")).allMatch(excluded::contains)) {
            return "omits its generated columns from changes. Exclude them with -c column.exclude.list="
                    + row.get(5);
        }
        return row.get(3).equals("t")
                ? "is new to a source that has already copied its rows. Choose another --name for it."
                : null;
    }
}
