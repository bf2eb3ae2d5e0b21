package io.taffrail.systemtest.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools of Kafka 4.4 for users, ACLs and quotas, unmodified. */
@Tag("system")
class AccessToolsTest {

    private static final String ACLS = "org.apache.kafka.tools.AclCommand";
    private static final String CONFIGS = "org.apache.kafka.tools.ConfigCommand";

    @TempDir Path directory;

    @Test
    void kafkaConfigsSetsAndDeletesPasswordsAndQuotas() {
        String brokers = Node.shared().bootstrapServers();
        String alice = "--entity-type users --entity-name tools-alice";

        configs(
                brokers,
                alice + " --alter --add-config SCRAM-SHA-256=[iterations=8192,password=secret]");
        configs(brokers, alice + " --alter --add-config producer_byte_rate=1024");
        assertThat(configs(brokers, alice + " --describe"))
                .contains("producer_byte_rate=1024.0")
                .contains("SCRAM-SHA-256=iterations=8192");
        configs(brokers, alice + " --alter --delete-config SCRAM-SHA-256");
        configs(brokers, alice + " --alter --delete-config producer_byte_rate");
        assertThat(configs(brokers, alice + " --describe"))
                .doesNotContain("producer_byte_rate")
                .doesNotContain("SCRAM");
    }

    @Test
    void kafkaConfigsSetsQuotasOfClientsAndAddresses() {
        String brokers = Node.shared().bootstrapServers();

        configs(
                brokers,
                "--entity-type clients --entity-name tools-app --alter --add-config consumer_byte_rate=2048");
        configs(
                brokers,
                "--entity-type ips --entity-name 10.1.2.3 --alter --add-config connection_creation_rate=50");

        assertThat(configs(brokers, "--entity-type clients --describe"))
                .contains("client-id 'tools-app'")
                .contains("consumer_byte_rate=2048.0");
        assertThat(configs(brokers, "--entity-type ips --describe"))
                .contains("10.1.2.3")
                .contains("connection_creation_rate=50.0");
    }

    @Test
    void kafkaAclsReportsAMissingAuthorizer() {
        assertThat(acls(Node.shared().bootstrapServers(), "--list"))
                .contains("SecurityDisabledException");
    }

    @Test
    void kafkaAclsAddsListsAndRemovesAcls() throws Exception {
        var settings =
                Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:ANONYMOUS");
        var options = new UpOptions(directory, 0, 0, "127.0.0.1", settings);
        try (Standalone node = Standalone.start(options)) {
            String brokers = node.bootstrapServers();
            String consumer = "--allow-principal User:alice --consumer --topic orders --group shop";

            acls(brokers, "--add " + consumer);
            acls(
                    brokers,
                    "--add --deny-principal User:bob --operation Write --topic pay --resource-pattern-type prefixed");

            assertThat(acls(brokers, "--list"))
                    .contains(
                            "(principal=User:alice, host=*, operation=READ, permissionType=ALLOW)")
                    .contains("resourceType=GROUP, name=shop, patternType=LITERAL")
                    .contains("resourceType=TOPIC, name=pay, patternType=PREFIXED")
                    .contains("(principal=User:bob, host=*, operation=WRITE, permissionType=DENY)");
            acls(brokers, "--remove --force " + consumer);
            assertThat(acls(brokers, "--list")).doesNotContain("alice").contains("User:bob");
        }
    }

    private static String acls(String brokers, String arguments) {
        return tool(ACLS, brokers, arguments);
    }

    private static String configs(String brokers, String arguments) {
        return tool(CONFIGS, brokers, arguments);
    }

    private static String tool(String mainClass, String brokers, String arguments) {
        var all = new ArrayList<>(List.of("--bootstrap-server", brokers));
        all.addAll(List.of(arguments.split(" ")));
        return Program.kafkaTool(mainClass, all.toArray(String[]::new)).output();
    }
}
