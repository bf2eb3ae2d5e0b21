package io.taffrail.systemtest.mirror;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** An erased record leaves every file of a standby, and of the backups that follow. */
@Tag("system")
@Tag("swarm")
@Tag("copies")
class ErasedCopiesTest {

    private static final String MARKER = "the-address-of-a-customer";

    @TempDir Path directory;

    private Standalone start(String name) throws Exception {
        return Standalone.start(
                new UpOptions(directory.resolve(name), 0, 0, "127.0.0.1", Map.of()));
    }

    @Test
    void neitherAStandbyNorALaterBackupHasAnErasedRecord() throws Exception {
        try (var primaryNode = start("primary");
                var standbyNode = start("standby");
                var primary = new Clients(primaryNode.bootstrapServers());
                var standby = new Clients(standbyNode.bootstrapServers())) {
            String from = "--source=" + primary.servers;
            String target = directory.resolve("backups").toUri().toString();
            primary.create("orders", 1);
            write(primary, "other", "x".repeat(100_000));
            write(primary, "customer", MARKER);
            run(primary, "backup", "create", target);

            try (var _ = new MirrorProcess(directory, from, "-b", standby.servers)) {
                standby.awaitCopyOf(primary, "orders");
                await().until(() -> !filesWithMarker("standby").isEmpty());
                erase(primary, "orders", "customer");
                await().atMost(Clients.TIMEOUT)
                        .ignoreExceptions()
                        .untilAsserted(() -> {
                            assertThat(filesWithMarker("standby")).isEmpty();
                            assertThat(run(standby, "mirror", "status"))
                                    .containsPattern("erasures +current");
                        });
            }
            assertThat(
                            warnings(
                                    primary,
                                    "restore",
                                    target,
                                    "--topic=orders",
                                    "--as=old",
                                    "--dry-run"))
                    .contains("Keys were erased from these topics", "orders");
            assertThat(warnings(primary, "backup", "create", target))
                    .contains("These backups can have records that were erased later");
            assertThat(TaffrailCommand.run("backup", "list", target).output().lines().skip(1))
                    .map(line -> line.strip().endsWith("orders"))
                    .containsExactly(true, false);
            assertThat(filesWithMarker("backups")).hasSize(1);

            // The last batch of the previous backup is the erased one.
            write(primary, "customer", "a later order");
            String next = run(primary, "backup", "create", target, "--format=json");
            assertThat(JsonMapper.shared().readTree(next).get("uploaded_bytes").asLong())
                    .isBetween(1L, 1_000L);
            assertThat(warnings(primary, "backup", "create", target, "--keep=3"))
                    .doesNotContain("erased");
            assertThat(filesWithMarker("backups")).isEmpty();
            assertThat(warnings(primary, "restore", target, "--topic=orders", "--as=restored"))
                    .doesNotContain("erased");

            run(standby, "mirror", "verify", from, "--topics=orders");
            run(standby, "mirror", "promote", from, "--topics=orders", "--idle=0s");
            assertThat(standby.read("orders")).map(ConsumerRecord::offset).containsExactly(0L, 2L);
            assertThat(primary.describe("restored")).isEqualTo(standby.describe("orders"));
            assertThat(filesWithMarker("standby")).isEmpty();
        }
    }

    private static String run(Clients cluster, String... words) {
        return Clients.succeeds(
                TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("-b", cluster.servers))
                                .toArray(String[]::new)));
    }

    /** Only a process of its own shows the standard error. */
    private static String warnings(Clients cluster, String... words) {
        List<String> command =
                new ArrayList<>(List.of(SourceTree.LAUNCHER.toString(), "-b", cluster.servers));
        command.addAll(List.of(words));
        return Clients.succeeds(Program.run(command.toArray(String[]::new)));
    }

    private static void write(Clients cluster, String key, String value) throws Exception {
        try (var producer = cluster.producer()) {
            producer.send(new ProducerRecord<>("orders", key, value)).get();
        }
    }

    private static void erase(Clients cluster, String name, String key) throws Exception {
        var settings = new Properties();
        settings.put("bootstrap.servers", cluster.servers);
        try (var connections = new SocketConnections(settings)) {
            var router = new Router(connections, Run.inRealTime(Limits.of(1, 60_000, 0)));
            TopicImage topic = router.metadata().image().topic(name);
            var last = new Logs(router).fetch(PartitionRef.allOf(topic).getFirst(), 0, -1, 0);
            var erased =
                    new ErasedTopic(
                            topic.id(),
                            name,
                            KeyDigests.of(List.of(key.getBytes(ISO_8859_1))),
                            List.of(new End(last.highWatermark(), last.leaderEpoch())));
            var request =
                    new ErasureRequest(UUID.randomUUID(), "User:operator", 1, List.of(erased));
            new Administration(router)
                    .importMetadata(
                            List.of(
                                    new ErasureRecorded(
                                            new Erasure(
                                                    0,
                                                    0,
                                                    request,
                                                    new ErasureProgress(List.of(), 0, 0)))));
            await().atMost(Clients.TIMEOUT)
                    .until(() ->
                            router.metadata().image().erasures().hiddenSequence(topic.id()) > 0);
        }
    }

    private List<Path> filesWithMarker(String name) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(directory.resolve(name))) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(MARKER)) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
