package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Pending records reach standbys and restored clusters, and one cluster delivers each. */
@Tag("system")
class MirrorSchedulesTest {

    private static final String SCHEDULE = "__scheduled.jobs";

    @TempDir Path directory;

    private Standalone primaryNode;
    private Standalone standbyNode;
    private Clients primary;
    private Clients standby;

    @BeforeEach
    void start() throws Exception {
        primaryNode =
                Standalone.start(
                        new UpOptions(directory.resolve("primary"), 0, 0, "127.0.0.1", Map.of()));
        standbyNode =
                Standalone.start(
                        new UpOptions(directory.resolve("standby"), 0, 0, "127.0.0.1", Map.of()));
        primary = new Clients(primaryNode.bootstrapServers());
        standby = new Clients(standbyNode.bootstrapServers());
        primary.create("jobs", 1);
        schedule(List.of("next-year"), _ -> "365d");
    }

    @AfterEach
    void stop() throws Exception {
        primary.close();
        standby.close();
        primaryNode.close();
        standbyNode.close();
    }

    @Test
    void aPlannedSwitchDeliversEachRecordInOneCluster() throws Exception {
        List<String> values = IntStream.range(0, 300).mapToObj(i -> "v" + i).toList();
        try (var _ = mirror("--topics", "jobs")) {
            standby.awaitCopyOf(primary, SCHEDULE);
            try (var producer = primary.producer("transactional.id", "open")) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("jobs", "aborted")).get();
                assertThat(fails(promote())).contains("open transactions");
                producer.abortTransaction();
            }
            assertThat(primary.setting(SCHEDULE, "schedule.paused")).isEqualTo("false");
            schedule(values, i -> 50 * i + "ms");
            soon().until(() -> !delivered(primaryNode).isEmpty());

            succeeds(promote());
        }

        long leftInPrimary = pending(primaryNode, "jobs");
        soon().until(() -> pending(standbyNode, "jobs") == 1);
        assertThat(delivered(standbyNode)).isEqualTo(values);
        assertThat(pending(primaryNode, "jobs")).isEqualTo(leftInPrimary).isGreaterThan(1);
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aForcedSwitchKeepsARecordWhoseDeliveryWasNotCopied() throws Exception {
        pause(true);
        schedule(List.of("due"), _ -> "0");
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, SCHEDULE);
            assertThat(standby.read("jobs")).isEmpty();
        }
        try (var producer = primary.producer()) {
            for (int i = 0; i < 100; i++) {
                producer.send(new ProducerRecord<>("jobs", "x".repeat(10_000))).get();
            }
        }
        pause(false);
        soon().until(() -> pending(primaryNode, "jobs") == 1);
        try (var _ = mirror("--rate", "20kB")) {
            soon().until(() -> standby.read("jobs").size() > 5);
        }

        succeeds(standby.mirror("promote", "--force"));

        soon().until(() -> pending(standbyNode, "jobs") == 1);
        assertThat(standby.read("jobs"))
                .hasSizeLessThan(100)
                .map(ConsumerRecord::value)
                .containsOnlyOnce("due");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aStandbyKeepsADeletedScheduleUntilItIsDeletedThereToo() throws Exception {
        schedule(List.of("a", "b", "c"), _ -> "1d");
        try (var _ = mirror()) {
            soon().until(() -> pending(standbyNode, "jobs") == 4);
            deleteSchedule(primary);
            schedule(List.of("new"), _ -> "1d");
            soon().untilAsserted(() ->
                    assertThat(standby.mirror("status").output())
                            .contains(SCHEDULE, "Delete it in the target to copy the new one"));
            assertThat(pending(standbyNode, "jobs")).isEqualTo(4);

            deleteSchedule(standby);

            soon().until(() -> pending(standbyNode, "jobs") == 1);
        }
        succeeds(standby.mirror("promote", "--force"));
        soon().untilAsserted(() ->
                assertThat(get(standbyNode, "jobs/scheduled").findValuesAsString("value"))
                        .containsExactly("new"));
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aPromotionKeepsThePendingRecordsThatTheSourceNoLongerHas() throws Exception {
        try (var _ = mirror()) {
            soon().until(() -> pending(standbyNode, "jobs") == 1);
        }
        deleteSchedule(primary);

        assertThat(fails(promote()))
                .contains("Nothing was promoted", SCHEDULE, "--force --topics jobs");
        for (String selection : List.of("--topics", "--exclude")) {
            assertThat(fails(standby.mirror("promote", "--force", selection, SCHEDULE)))
                    .contains("only together with its topic");
        }
        assertThat(pending(standbyNode, "jobs")).isEqualTo(1);

        succeeds(standby.mirror("promote", "--source", primary.servers, "--force", "--idle", "1s"));
        soon().until(() -> pending(standbyNode, "jobs") == 1);

        deleteSchedule(standby);
        schedule(List.of("late"), _ -> "1d");
        assertThat(fails(promote())).contains("its topic is already promoted");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aScheduleIsNotCopiedWithoutItsTopic() throws Exception {
        try (var mirror = mirror("--topics", SCHEDULE)) {
            soon().untilAsserted(() ->
                    assertThat(mirror.output()).contains("it needs a copy of topic jobs"));
        }

        assertThat(fails(standby.mirror("promote", "--force"))).contains("The target has no topic");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aPausedScheduleStaysPaused() throws Exception {
        pause(true);
        schedule(List.of("due"), _ -> "0");
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, SCHEDULE);
        }

        succeeds(promote());

        assertThat(standby.setting(SCHEDULE, "schedule.paused")).isEqualTo("true");
        soon().until(() -> pending(standbyNode, "jobs") == 2);
        assertThat(delivered(standbyNode)).isEmpty();
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void anInterruptedPromotionResumesTheSource() throws Exception {
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, SCHEDULE);
        }
        schedule(List.of("copied-while-waiting"), _ -> "1d");
        var promotion =
                Thread.ofPlatform()
                        .daemon()
                        .start(() ->
                                standby.mirror(
                                        "promote", "--source", primary.servers, "--idle", "1h"));
        standby.awaitCopyOf(primary, SCHEDULE);
        assertThat(primary.setting(SCHEDULE, "schedule.paused")).isEqualTo("true");

        promotion.interrupt();

        assertThat(promotion.join(TIMEOUT)).isTrue();
        assertThat(primary.setting(SCHEDULE, "schedule.paused")).isEqualTo("false");
    }

    private static void deleteSchedule(Clients cluster) {
        succeeds(TaffrailCommand.run("topic", "delete", SCHEDULE, "--yes", "-b", cluster.servers));
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aForcedPromotionDoesNotWaitForTheScheduleOfADivergedTopic() throws Exception {
        restartPrimary("primary", "older");
        primary.write("jobs", 3);
        try (var _ = mirror()) {
            standby.awaitCopyOf(primary, "jobs");
            soon().until(() -> pending(standbyNode, "jobs") == 1);
        }
        restartPrimary("older", "unused");
        primary.write("jobs", 5);
        schedule(List.of("stranded"), _ -> "1d");

        succeeds(standby.mirror("promote", "--source", primary.servers, "--force", "--idle", "1s"));

        assertThat(standby.read("jobs")).hasSize(3);
        soon().until(() -> pending(standbyNode, "jobs") >= 1);
    }

    /** Copies the data in between. */
    private void restartPrimary(String data, String copy) throws Exception {
        primary.close();
        primaryNode.close();
        FileSystemUtils.copyRecursively(directory.resolve(data), directory.resolve(copy));
        primaryNode =
                Standalone.start(
                        new UpOptions(directory.resolve(data), 0, 0, "127.0.0.1", Map.of()));
        primary = new Clients(primaryNode.bootstrapServers());
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void noPatternSubscriptionReceivesPendingRecords() {
        try (var consumer =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                primary.servers,
                                "group.id",
                                "g",
                                "group.protocol",
                                "consumer"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(new SubscriptionPattern(".*jobs"));
            soon().until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return !consumer.assignment().isEmpty();
            });
            assertThat(consumer.assignment()).extracting("topic").containsExactly("jobs");
        }
        assertThat(
                        Program.run(
                                        "kcat",
                                        "-L",
                                        "-b",
                                        primary.servers,
                                        "-X",
                                        "client.id=taffrail-demo")
                                .output())
                .contains("\"jobs\"")
                .doesNotContain(SCHEDULE);
        assertThat(Program.run("kcat", "-L", "-b", primary.servers, "-t", SCHEDULE).output())
                .contains("with 1 partitions");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aRestoreBringsBackPendingRecordsWithTheirTopic() throws Exception {
        String target = "file://" + directory.resolve("backups");
        pause(true);
        schedule(List.of("due"), _ -> "0");
        succeeds(
                TaffrailCommand.run(
                        "backup", "create", target, "--topic", "jobs", "-b", primary.servers));

        succeeds(TaffrailCommand.run("restore", target, "-b", standby.servers));
        succeeds(
                TaffrailCommand.run(
                        "restore",
                        target,
                        "--topic",
                        "jobs",
                        "--as",
                        "copy",
                        "-b",
                        standby.servers));

        soon().until(() -> pending(standbyNode, "jobs") == 2 && pending(standbyNode, "copy") == 2);
        succeeds(
                TaffrailCommand.run(
                        "topic",
                        "alter",
                        SCHEDULE,
                        "-c",
                        "schedule.paused=false",
                        "-b",
                        standby.servers));
        soon().untilAsserted(() -> assertThat(delivered(standbyNode)).containsExactly("due"));
        assertThat(pending(standbyNode, "copy")).isEqualTo(2);
    }

    private void schedule(List<String> values, IntFunction<String> delay) {
        String body =
                IntStream.range(0, values.size())
                        .mapToObj(i ->
                                "{\"value\":\"%s\",\"deliver_after\":\"%s\"}"
                                        .formatted(values.get(i), delay.apply(i)))
                        .collect(Collectors.joining(",", "[", "]"));
        assertThat(
                        Program.run(
                                        "curl",
                                        "-s",
                                        "-d",
                                        body,
                                        primaryNode.httpUrl() + "/topics/jobs/records?mode=record")
                                .output())
                .contains("\"failed\":0");
    }

    private void pause(boolean isPaused) {
        succeeds(
                TaffrailCommand.run(
                        "topic",
                        "alter",
                        SCHEDULE,
                        "-c",
                        "schedule.paused=" + isPaused,
                        "-b",
                        primary.servers));
        soon().until(() -> get(primaryNode, "jobs/scheduled").hasNonNull("problem") == isPaused);
    }

    private Program promote() {
        return standby.mirror(
                "promote", "--source", primary.servers, "--topics", "jobs", "--idle", "1s");
    }

    private MirrorProcess mirror(String... options) throws Exception {
        return new MirrorProcess(
                directory,
                "--source=%s -b %s %s"
                        .formatted(primary.servers, standby.servers, String.join(" ", options))
                        .strip()
                        .split(" "));
    }

    /** -1 while the count is unknown. */
    private static long pending(Standalone node, String topic) {
        return get(node, topic + "/scheduled?limit=0").path("pending").asLong(-1);
    }

    private static List<String> delivered(Standalone node) {
        return get(node, "jobs/records?from=earliest&isolation=committed&limit=1000")
                .findValuesAsString("value");
    }

    private static JsonNode get(Standalone node, String path) {
        return JsonMapper.shared()
                .readTree(Program.run("curl", "-s", node.httpUrl() + "/topics/" + path).output());
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().pollDelay(Duration.ZERO).atMost(TIMEOUT);
    }
}
