package io.taffrail.connect.table;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

/** A plugin that lacks what is called by reflection is rejected before a table is read. */
class OtherPluginTest {

    private static final ClassLoader EMPTY = ClassLoader.getPlatformClassLoader();

    @Test
    void aMissingIcebergClassIsNamed() {
        var connector =
                Map.of("iceberg.tables", "a.b", "iceberg.tables.evolve-schema-enabled", "true");
        assertThatThrownBy(() -> new IcebergTable(EMPTY, connector))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("lacks org.apache.iceberg.connect.IcebergSinkConfig");
    }

    @Test
    void aMissingDriverIsNamed() {
        assertThatThrownBy(() -> new Jdbc(EMPTY, "jdbc:postgresql:shop", Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("lacks the driver org.postgresql.Driver");
    }
}
