package io.taffrail.systemtest.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.app.BrokerProperties;
import io.taffrail.broker.app.StorageProperties;
import io.taffrail.controller.app.ControllerProperties;
import io.taffrail.gateway.app.AlertProperties;
import io.taffrail.gateway.app.GatewayProperties;
import io.taffrail.service.SecurityProperties;
import io.taffrail.standalone.UpUsage;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that docs/reference/settings.md matches the settings in the code. */
class SettingsPageTest {

    private static final Path PAGE = SourceTree.resolve("docs/reference/settings.md");

    @Test
    void itsTablesMatchTheCode() throws IOException {
        Manual.assertTables("reference/settings.md", tables());
    }

    @Test
    void itHasEveryOptionOfUp() throws IOException {
        assertThat(Files.readString(PAGE)).contains(UpUsage.options());
    }

    private static Map<String, String> tables() throws IOException {
        var tables = new LinkedHashMap<String, String>();
        tables.put("topics", KafkaTables.topics());
        tables.put("brokers", KafkaTables.brokers());
        tables.put("groups", KafkaTables.groups());
        tables.put("transactions", KafkaTables.transactions());
        tables.put("single groups", KafkaTables.singleGroups());
        tables.put("listeners", KafkaTables.listeners());
        tables.put("security", ServiceTables.of(SecurityProperties.class, "common/service"));
        tables.put(
                "controller", ServiceTables.of(ControllerProperties.class, "controller-service"));
        tables.put("broker", ServiceTables.of(BrokerProperties.class, "broker-service"));
        tables.put("storage", ServiceTables.of(StorageProperties.class, "broker-service"));
        tables.put("gateway", ServiceTables.of(GatewayProperties.class, "gateway-service/app"));
        tables.put("alerts", ServiceTables.of(AlertProperties.class, "gateway-service/app"));
        tables.put("not needed", KafkaTables.notNeeded());
        tables.put("missing", KafkaTables.missing());
        return tables;
    }
}
