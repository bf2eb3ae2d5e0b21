package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A stock Kafka with a user who may only read it, and a target. Each test has its own topics. */
abstract class KafkaMigration {

    @TempDir static Path directory;

    static StockKafka kafka;
    static Standalone node;
    static Clients source;
    static Clients target;
    static String sourceConfig;

    /** A mirror in this process. */
    static final class Running implements AutoCloseable {
        final List<String> notes = new CopyOnWriteArrayList<>();
        private final Mirror mirror;
        private final CompletableFuture<Void> ended;

        Running(Connections sourceSockets, String topics) {
            var options = new MirrorOptions(List.of(topics), List.of("_schemas"), List.of(), false);
            Connections targetSockets = connect(target);
            mirror =
                    new Mirror(
                            sourceSockets,
                            targetSockets,
                            options,
                            2,
                            Run.inRealTime(Limits.of(1, 60_000, 0)),
                            notes::add);
            ended =
                    CompletableFuture.runAsync(
                            () -> {
                                try (sourceSockets;
                                        targetSockets) {
                                    mirror.run();
                                }
                            },
                            task -> new Thread(task).start());
        }

        @Override
        public void close() {
            mirror.stop();
            ended.join();
        }
    }

    static Connections connect(Clients cluster) {
        var settings = new Properties();
        settings.put("bootstrap.servers", cluster.servers);
        return new SocketConnections(settings);
    }

    static Standalone startNode(String name, boolean hasAcls) throws Exception {
        Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                "offsets.topic.num.partitions",
                                "2",
                                "group.initial.rebalance.delay.ms",
                                "0"));
        if (hasAcls) {
            settings.put(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            settings.put("super.users", "User:ANONYMOUS");
        }
        return Standalone.start(
                new UpOptions(directory.resolve(name), 0, 0, "127.0.0.1", settings));
    }

    @BeforeAll
    static void start() throws Exception {
        kafka = new StockKafka(directory.resolve("kafka"), 1, true);
        node = startNode("target", true);
        kafka.awaitNodes();
        source = new Clients(kafka.bootstrapServers());
        target = new Clients(node.bootstrapServers());
        sourceConfig = "--source-config=" + kafka.userConfig();
        source.admin
                .createAcls(
                        List.of(
                                acl(ResourceType.TOPIC, "*", AclOperation.READ),
                                acl(ResourceType.TOPIC, "*", AclOperation.DESCRIBE_CONFIGS),
                                acl(ResourceType.GROUP, "*", AclOperation.DESCRIBE),
                                acl(ResourceType.GROUP, "*", AclOperation.DESCRIBE_CONFIGS),
                                acl(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE),
                                acl(
                                        ResourceType.CLUSTER,
                                        "kafka-cluster",
                                        AclOperation.DESCRIBE_CONFIGS)))
                .all()
                .get();
    }

    static AclBinding acl(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:mirror", "*", operation, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = kafka;
                var _ = node;
                var _ = source;
                var _ = target) {
            // Closes those that have started.
        }
    }

    static void awaitCommitted(String offset, String... groups) {
        for (String group : groups) {
            await().pollDelay(Duration.ZERO)
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(target.committed(group)).containsValue(offset));
        }
    }
}
