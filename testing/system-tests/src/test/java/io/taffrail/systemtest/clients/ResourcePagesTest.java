package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser creates, repairs and deletes each kind of resource on a secured node with a Kafka
 * Connect worker. {@code web-ui/dev/resources.mjs} contains the checks.
 */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class ResourcePagesTest {

    private static final int SCRIPT_S_MAX = 900;
    private static final String CONNECT_URL = "taffrail.gateway.connect-url";
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "listener.security.protocol.map", "KAFKA:SASL_PLAINTEXT",
                    "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                    "group.initial.rebalance.delay.ms", "0",
                    "offsets.topic.num.partitions", "1",
                    "transaction.state.log.num.partitions", "1",
                    "share.coordinator.state.topic.num.partitions", "1");

    @TempDir private Path directory;

    private final String workerUrl = "http://127.0.0.1:" + FreePorts.next();

    @Test
    @Timeout(SCRIPT_S_MAX + 200)
    void everyResourceIsCreatedRepairedAndDeleted() throws Exception {
        Installed.assumeChromium();
        try (Standalone node = startNode()) {
            Process worker = startWorker(node);
            try {
                Program script =
                        Program.runWithin(
                                SCRIPT_S_MAX,
                                "node",
                                SourceTree.resolve("web-ui", "dev", "resources.mjs").toString(),
                                "--url",
                                node.httpUrl(),
                                "--password",
                                SecuredNode.PASSWORD,
                                "--only",
                                System.getProperty("only", ""),
                                "--shots",
                                System.getProperty("shots", ""));

                assertThat(script.exitCode()).as(script.output()).isZero();
            } finally {
                worker.destroyForcibly().onExit().join();
            }
        }
    }

    private Standalone startNode() throws Exception {
        System.setProperty(CONNECT_URL, workerUrl);
        System.setProperty(AllowList.SETTING, "http://127.0.0.1:*");
        try {
            return SecuredNode.start(directory.resolve("data"), SETTINGS, _ -> {});
        } finally {
            System.clearProperty(CONNECT_URL);
            System.clearProperty(AllowList.SETTING);
        }
    }

    /** The script waits until it responds. */
    private Process startWorker(Standalone node) throws IOException {
        Path settings =
                Files.writeString(
                        directory.resolve("worker.properties"),
                        """
                        bootstrap.servers=%s
                        listeners=%s
                        rest.gateway.url=%s
                        plugin.discovery=service_load
                        offset.storage.partitions=1
                        status.storage.partitions=1
                        security.protocol=SASL_PLAINTEXT
                        sasl.mechanism=SCRAM-SHA-512
                        sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                        """
                                .formatted(
                                        node.bootstrapServers(),
                                        workerUrl,
                                        node.httpUrl(),
                                        SecuredNode.ADMIN,
                                        SecuredNode.PASSWORD));
        var worker =
                new ProcessBuilder(
                                SourceTree.resolve("taffrail").toString(),
                                "connect",
                                settings.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(Path.of("target", "resource-pages-worker.log").toFile());
        worker.environment().put("TAFFRAIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return worker.start();
    }
}
