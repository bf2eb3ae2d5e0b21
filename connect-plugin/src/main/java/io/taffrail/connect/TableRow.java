package io.taffrail.connect;

import io.taffrail.connect.registry.RegistryLink;
import io.taffrail.connect.registry.StoredRecords;
import io.taffrail.connect.table.ControlTopic;
import io.taffrail.connect.table.Destination;
import io.taffrail.connect.table.RowSettings;
import io.taffrail.connect.table.Rows;
import io.taffrail.connect.type.Dialect;
import io.taffrail.connect.worker.RunningWorker;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/**
 * Turns a record's bytes into a row that the JDBC or Iceberg sink stores exactly. Both sinks round
 * a value to its column's type without an error. This is a transform because a converter does not
 * learn the offset.
 */
public final class TableRow implements Transformation<SinkRecord>, Monitorable, Versioned {

    private final RegistryLink registry = new RegistryLink(Map.of());
    private Map<String, ?> settings = Map.of();
    private @Nullable Rows rows;

    @Override
    public void configure(Map<String, ?> settings) {
        this.settings = settings;
    }

    /** Runs before the task starts. Only the tags of its metrics tell a transform its connector. */
    @Override
    public void withPluginMetrics(PluginMetrics metrics) {
        String name =
                Objects.requireNonNull(
                        metrics.metricName("rows", "", new LinkedHashMap<>())
                                .tags()
                                .get("connector"));
        RunningWorker worker = RunningWorker.current();
        Map<String, String> connector = worker.connector(name);
        Destination destination = Destination.of(worker.connectorClass(connector), connector);
        rows =
                new Rows(
                        destination,
                        new StoredRecords(registry),
                        RowSettings.of(settings, connector));
        if (destination.dialect() == Dialect.ICEBERG) {
            ControlTopic.prepare(worker.clientSettings("admin", connector), connector);
        }
    }

    @Override
    public SinkRecord apply(SinkRecord record) {
        return Objects.requireNonNull(rows).convert(record);
    }

    @Override
    public ConfigDef config() {
        return RowSettings.DEFINITION;
    }

    @Override
    public String version() {
        return TaffrailExtension.VERSION;
    }

    @Override
    public void close() {
        registry.close();
    }
}
