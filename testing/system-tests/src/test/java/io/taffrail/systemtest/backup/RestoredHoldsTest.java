package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.SecuredNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("swarm")
@Tag("copies")
class RestoredHoldsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> EXPIRING = Map.of("log.retention.ms", "1");
    private static final String NO_PAUSE = "--pause-retention=0s";
    private static final String QUEUE = "/topics/jobs/queues/workers";

    @TempDir Path directory;

    @Test
    void topicsThatAreRestoredWithoutTheKeyKeepUnreadRecordsAndDeadLetters() throws Exception {
        String target = "file://" + directory.resolve("backups");
        Path key = Files.writeString(directory.resolve("key"), "more than sixteen characters");
        try (var site = new SecuredSite(directory.resolve("original"), EXPIRING)) {
            site.run("topic", "create", "orders", "-p", "1");
            site.run("topic", "create", "jobs", "-p", "1");
            site.run(
                    "topic", "create", "dlq.own", "-c", "errors.deadletterqueue.group.enable=true");
            hold(site, "orders,other");
            site.call("PUT", QUEUE, "{'configs':{'errors.deadletterqueue.topic.name':'dlq.own'}}");
            await().atMost(TIMEOUT)
                    .until(() ->
                            site.call("GET", "/ui/v1/topics/orders", "")
                                    .path("hold")
                                    .toString()
                                    .contains("sink"));
            try (var admin = Admin.create(site.kafka(SecuredNode.ADMIN))) {
                var read = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1));
                write(site, "orders");
                admin.alterConsumerGroupOffsets("sink", read).all().get();
            }
            write(site, "jobs");
            settleNext(site, "reject");
            awaitDeadLetters(site, 1);
            site.call("POST", QUEUE + "/dismiss", "");
            settleNext(site, "reject");
            settleNext(site, "ack");
            awaitDeadLetters(site, 2);
            site.run(
                    "backup",
                    "create",
                    target,
                    "--key-file",
                    key.toString(),
                    "--topic=orders,jobs");

            assertRedrivesOnlyTheRejectedJob(site);
            site.run("topic", "delete", "jobs");
            site.run("restore", target, "--topic=jobs", NO_PAUSE);
            assertRedrivesOnlyTheRejectedJob(site);
        }
        try (var site = new SecuredSite(directory.resolve("new"), EXPIRING)) {
            hold(site, "own");

            site.run("restore", target, "--topic=orders", NO_PAUSE);
            site.run("restore", target, "--topic=jobs", NO_PAUSE);
            site.run("restore", target, "--topic=orders", "--as=copy", NO_PAUSE);

            // The copy has no holder, which proves that retention has run.
            await().atMost(TIMEOUT).until(() -> site.read(SecuredNode.ADMIN, "copy").isEmpty());
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(site.read(SecuredNode.ADMIN, "orders"))
                                    .containsExactly("1 {}", "2 {}"));
            assertRedrivesOnlyTheRejectedJob(site);
            site.run("topic", "create", "own");
            site.run("topic", "alter", "own", "--stop-keeping-for", "sink");
            site.run("topic", "alter", "orders", "--stop-keeping-for", "sink");
            await().atMost(TIMEOUT).until(() -> site.read(SecuredNode.ADMIN, "orders").isEmpty());
        }
        try (var site = new SecuredSite(directory.resolve("whole"), EXPIRING)) {
            site.run(
                    "topic", "create", "dlq.own", "-c", "errors.deadletterqueue.group.enable=true");
            site.run(
                    "restore", target, "--key-file", key.toString(), "--exclude=dlq.own", NO_PAUSE);
            assertRedrivesOnlyTheRejectedJob(site);

            corruptDeadLetters();
            site.run("topic", "delete", "jobs");
            site.run("restore", target, "--topic=jobs");
            assertThat(site.read(SecuredNode.ADMIN, "jobs")).contains("2 {}");
        }
    }

    private void corruptDeadLetters() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("backups"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                if (new String(bytes, StandardCharsets.ISO_8859_1).contains("__dlq.errors.")) {
                    bytes[bytes.length - 1] ^= 1;
                    Files.write(file, bytes);
                }
            }
        }
    }

    private static void awaitDeadLetters(SecuredSite site, int count) {
        await().atMost(TIMEOUT)
                .until(() -> site.call("GET", QUEUE, "").path("dead_lettered").asInt(0) == count);
    }

    private static void assertRedrivesOnlyTheRejectedJob(SecuredSite site) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(site.read(SecuredNode.ADMIN, "jobs"))
                                .containsExactly("1 {}", "2 {}"));
        assertThat(site.call("POST", QUEUE + "/redrive", "").get("redriven").asInt()).isOne();
        assertThat(settleNext(site, "ack")).isOne();
    }

    private static void hold(SecuredSite site, String topics) throws Exception {
        var change =
                new AlterConfigOp(
                        new ConfigEntry("retention.topics", topics), AlterConfigOp.OpType.SET);
        var group = new ConfigResource(ConfigResource.Type.GROUP, "sink");
        try (var admin = Admin.create(site.kafka(SecuredNode.ADMIN))) {
            admin.incrementalAlterConfigs(Map.of(group, List.of(change))).all().get();
        }
    }

    private static void write(SecuredSite site, String topic) {
        for (int i = 0; i < 3; i++) {
            site.call("POST", "/topics/" + topic + "/records", "{}");
        }
    }

    private static long settleNext(SecuredSite site, String outcome) {
        var job = site.call("POST", QUEUE + "/receive?limit=1&wait=30s", "").at("/records/0");
        site.call("POST", QUEUE + "/" + outcome, "{'receipts':[%s]}".formatted(job.get("receipt")));
        return job.get("offset").asLong();
    }
}
