package io.taffrail.connect.table;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;

/**
 * Calls Iceberg by reflection, because its classes are in the class loader of its own plugin. All
 * members are looked up at once, so another version fails before a task starts.
 */
final class IcebergApi {

    private final Constructor<?> newSinkConfig;
    private final Method loadCatalog;
    private final Method parseIdentifier;
    private final Method tableExists;
    private final Method loadTable;
    private final Method schema;
    private final Method toJson;
    private final Constructor<?> newS3Files;
    private final Method initialize;
    private final Method listPrefix;

    IcebergApi(ClassLoader plugin) {
        try {
            Class<?> sinkConfig = type(plugin, "connect.IcebergSinkConfig");
            Class<?> catalog = type(plugin, "catalog.Catalog");
            Class<?> identifier = type(plugin, "catalog.TableIdentifier");
            newSinkConfig = sinkConfig.getConstructor(Map.class);
            loadCatalog =
                    type(plugin, "connect.CatalogUtils")
                            .getDeclaredMethod("loadCatalog", sinkConfig);
            loadCatalog.setAccessible(true);
            parseIdentifier = identifier.getMethod("parse", String.class);
            tableExists = catalog.getMethod("tableExists", identifier);
            loadTable = catalog.getMethod("loadTable", identifier);
            schema = type(plugin, "Table").getMethod("schema");
            toJson = type(plugin, "SchemaParser").getMethod("toJson", type(plugin, "Schema"));
            newS3Files = type(plugin, "aws.s3.S3FileIO").getConstructor();
            initialize = type(plugin, "io.FileIO").getMethod("initialize", Map.class);
            listPrefix =
                    type(plugin, "io.SupportsPrefixOperations")
                            .getMethod("listPrefix", String.class);
        } catch (ReflectiveOperationException | NoClassDefFoundError e) {
            throw new ConfigException(
                    "TableRow does not support this version of the Iceberg plugin, which lacks %s. Use the one from `taffrail connector install iceberg`."
                            .formatted(e.getMessage()));
        }
    }

    private static Class<?> type(ClassLoader plugin, String name) throws ClassNotFoundException {
        return plugin.loadClass("org.apache.iceberg." + name);
    }

    /** The table's schema as JSON, or empty if the table does not exist. */
    Optional<String> schemaJson(Map<String, String> connector, String table) throws Exception {
        Object catalog = loadCatalog.invoke(null, newSinkConfig.newInstance(connector));
        try (var _ = catalog instanceof AutoCloseable open ? open : null) {
            Object id = parseIdentifier.invoke(null, table);
            if (!(Boolean) tableExists.invoke(catalog, id)) {
                return Optional.empty();
            }
            return Optional.of(
                    (String) toJson.invoke(null, schema.invoke(loadTable.invoke(catalog, id))));
        }
    }

    /** Whether an S3 location has any file. */
    boolean hasFiles(Map<String, String> catalogSettings, String prefix) throws Exception {
        try (var files = (AutoCloseable) newS3Files.newInstance()) {
            initialize.invoke(files, catalogSettings);
            return ((Iterable<?>) listPrefix.invoke(files, prefix)).iterator().hasNext();
        }
    }
}
