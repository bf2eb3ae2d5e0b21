package io.taffrail.faults;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings that a fault run adds to those of {@code taffrail cluster up}. */
final class NodeSettings {

    private static final String PASSWORD = "fault-run";

    private static final String TLS =
            """
            listener.security.protocol.map=KAFKA:SSL,CONTROLLER:SSL
            ssl.keystore.type=PKCS12
            ssl.keystore.location=%s
            ssl.keystore.password=%s
            """;

    private static final String HTTPS =
            """
            server.ssl.key-store=file:%s
            server.ssl.key-store-password=%s
            """;

    private NodeSettings() {}

    /**
     * Fewer partitions and shorter intervals let a run of minutes observe every recovery. They are
     * variables because a rolling restart rewrites the settings files.
     */
    static Map<String, String> environment(URI webhookUrl, Path objects) {
        return Map.ofEntries(
                Map.entry("TAFFRAIL_STORAGE_URL", "file://" + objects),
                Map.entry("KAFKA_REMOTE_LOG_MANAGER_TASK_INTERVAL_MS", "2000"),
                Map.entry("KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS", "6"),
                Map.entry("KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS", "6"),
                Map.entry("KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS", "3"),
                Map.entry("KAFKA_GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS", "10000"),
                Map.entry("KAFKA_GROUP_CONSUMER_SESSION_TIMEOUT_MS", "10000"),
                Map.entry("KAFKA_GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS", "1000"),
                Map.entry("KAFKA_GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS", "1000"),
                Map.entry("KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS", "2000"),
                // Even the slow clients of a run then keep their logs' newest bytes in memory.
                Map.entry("TAFFRAIL_BROKER_PIECEBYTES", "512"),
                Map.entry("TAFFRAIL_ALERTS_TOPIC", Monitor.ALERTS_TOPIC),
                Map.entry("TAFFRAIL_ALERTS_DELAY", "1s"),
                Map.entry("TAFFRAIL_ALERTS_LAG", "*=5s"),
                Map.entry("TAFFRAIL_GATEWAY_WEBHOOKTARGETS", webhookUrl.toString()));
    }

    /**
     * The additional settings of a {@link Life}. What expires by the wall clock keeps its default,
     * and is only checked more often. Sessions are shortened, and histories are small enough to
     * fill up in the first week.
     */
    static Map<String, String> ofLife() {
        return Map.ofEntries(
                Map.entry("KAFKA_OFFSETS_RETENTION_CHECK_INTERVAL_MS", "1000"),
                Map.entry(
                        "KAFKA_TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS", "1000"),
                // Unused share groups expire by the coordinator's running time.
                Map.entry("KAFKA_OFFSETS_RETENTION_MINUTES", "1"),
                Map.entry("KAFKA_LOG_CLEANER_BACKOFF_MS", "1000"),
                Map.entry("KAFKA_LOG_SEGMENT_DELETE_DELAY_MS", "1000"),
                Map.entry("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
                Map.entry("KAFKA_GROUP_SHARE_MIN_SESSION_TIMEOUT_MS", "10000"),
                Map.entry("KAFKA_GROUP_SHARE_SESSION_TIMEOUT_MS", "10000"),
                Map.entry("KAFKA_GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS", "1000"),
                Map.entry("KAFKA_GROUP_SHARE_HEARTBEAT_INTERVAL_MS", "1000"),
                // The nodes do not notice a step of their clocks at the same moment.
                Map.entry(
                        "KAFKA_LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS", Long.toString(Long.MAX_VALUE)),
                // The census would see the pool and its files come and go.
                Map.entry("TAFFRAIL_BROKER_PIECEBYTES", "1048576"),
                Map.entry("TAFFRAIL_GATEWAY_CONSUMERINSTANCETIMEOUT", "15s"),
                Map.entry("TAFFRAIL_CONTROLLER_SNAPSHOTENTRIES", "200"),
                Map.entry("TAFFRAIL_CONTROLLER_FOLLOWEDEVENTSMAX", "200"),
                Map.entry("TAFFRAIL_CONTROLLER_PROJECTION_HISTORYEVENTSMAX", "200"));
    }

    /** The properties of a Kafka client in another process. */
    static String ofClient(@Nullable Path keyStore) {
        return keyStore == null
                ? ""
                : "security.protocol=SSL\nssl.truststore.type=PKCS12\nssl.truststore.location=%s\nssl.truststore.password=%s\n"
                        .formatted(keyStore, PASSWORD);
    }

    static void enableTls(Node node, Path keyStore) throws IOException {
        String text =
                TLS.formatted(keyStore, PASSWORD)
                        + (node.role().equals("gateway")
                                ? HTTPS.formatted(keyStore, PASSWORD)
                                : "");
        Files.writeString(node.settingsFile(), text, StandardOpenOption.APPEND);
    }

    /** Creates a certificate for the loopback address, which all clients of this JVM then trust. */
    static Path createKeyStore(Path directory) throws IOException, InterruptedException {
        Path file = Files.createDirectories(directory).resolve("nodes.p12");
        Files.deleteIfExists(file);
        ExternalCommand.run(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=ip:127.0.0.1,dns:localhost",
                "-startdate",
                "-1d",
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD);
        System.setProperty("javax.net.ssl.trustStore", file.toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        return file;
    }
}
