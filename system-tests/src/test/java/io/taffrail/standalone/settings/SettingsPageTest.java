package io.taffrail.standalone.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.app.BrokerProperties;
import io.taffrail.controller.app.ControllerProperties;
import io.taffrail.gateway.app.GatewayProperties;
import io.taffrail.service.SecurityProperties;
import io.taffrail.standalone.UpUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** docs/SETTINGS.md has each setting as the code has it. */
class SettingsPageTest {

    private static final Path PAGE = Path.of("../docs/SETTINGS.md");

    /** A table follows its name. */
    private static final Pattern TABLE =
            Pattern.compile("(<!-- from the code: ([a-z ]+) -->\\n)(\\|.*\\n)*");

    @Test
    void itsTablesAreThoseOfTheCode() throws IOException {
        String page = Files.readString(PAGE);
        Map<String, String> tables = tables();
        Matcher places = TABLE.matcher(page);
        String expected =
                places.replaceAll(place ->
                        Matcher.quoteReplacement(place.group(1) + tables.remove(place.group(2))));
        assertThat(tables).as("tables without a place on the page").isEmpty();

        Path written = Files.writeString(Path.of("target/SETTINGS.md"), expected);
        assertThat(page.equals(expected))
                .as(
                        "docs/SETTINGS.md is older than the settings in the code. The new page is ready:"
                                + " cp standalone/%s docs/SETTINGS.md",
                        written)
                .isTrue();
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
        tables.put("gateway", ServiceTables.of(GatewayProperties.class, "gateway-service/app"));
        tables.put("not needed", KafkaTables.notNeeded());
        tables.put("missing", KafkaTables.missing());
        return tables;
    }
}
