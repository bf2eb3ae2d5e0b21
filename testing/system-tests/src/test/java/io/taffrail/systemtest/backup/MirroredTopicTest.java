package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What operators and their tools see of a mirrored topic. */
@Tag("system")
class MirroredTopicTest extends MirroredNode {

    @Test
    void aDefinitionNeitherPromotesNorCopiesTheMirror() {
        String definition = V3 + "/topic-definitions/orders";

        assertThat(
                        curl(
                                definition,
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"orders\",\"settings\":{\"min.insync.replicas\":\"1\"}}"))
                .endsWith("200");
        assertThat(curl(definition)).contains("min.insync.replicas").doesNotContain("mirror");
        assertThat(curl("/topics/orders/records", "-dx")).contains(REMEDY);
    }

    @Test
    void aToolThatManagesSettingsNeitherSeesNorDeletesItsState() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "prices");
        var deletion =
                new AlterConfigOp(
                        new ConfigEntry(MirrorConfigs.IN_PROGRESS, null),
                        AlterConfigOp.OpType.DELETE);

        assertThat(admin.describeConfigs(List.of(topic)).all().get().get(topic).entries())
                .filteredOn(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .extracting(ConfigEntry::name)
                .containsExactly("cleanup.policy");
        assertThatThrownBy(
                        admin.incrementalAlterConfigs(Map.of(topic, List.of(deletion))).all()::get)
                .hasMessageContaining("mirror promote --topics prices");
    }

    @Test
    void theDashboardAndTheMetricsFollowTheReportsUntilThePromotion() throws Exception {
        // Sorts before the topics of the other tests, which have no reports.
        String topic = "a-standby";
        mirrored(topic, Map.of());
        String series = "{topic=\"a-standby\"} ";
        soon().untilAsserted(
                        () -> assertThat(metrics()).contains("taffrail_mirror_stopped" + series));
        assertThat(metrics()).doesNotContain("taffrail_mirror_lag_records" + series);

        soon().untilAsserted(() -> {
            long nowMs = System.currentTimeMillis();
            mirror.report(topic, nowMs, new Partition(1_010, 1_007, nowMs - 500, 0, 0, null));
            JsonNode shown = json("/ui/v1/topics/" + topic);
            assertThat(shown.get("mirror").toString())
                    .contains(
                            "\"state\":\"running\"", "\"lagRecords\":\"3\"", "\"lagSeconds\":0.5");
            assertThat(json("/ui/v1/mirror?q=" + topic).at("/items/0/mirror/lagRecords").asString())
                    .isEqualTo("3");
            assertThat(shown.at("/partitionsById/0/mirror/lagRecords").asString()).isEqualTo("3");
            assertThat(metrics())
                    .contains(
                            "taffrail_mirror_lag_records" + series + "3.0",
                            "taffrail_mirror_lag_seconds" + series + "0.5");
        });

        var gap = new Problem(Problem.Kind.GAP, "Offsets 5 to 9 are missing.");
        soon().untilAsserted(() -> {
            long nowMs = System.currentTimeMillis();
            mirror.report(topic, nowMs, new Partition(1_010, 1_007, nowMs - 90_000, 0, 0, gap));
            assertThat(curl("/ui/v1/overview"))
                    .contains(
                            "The mirror of a-standby reports a gap",
                            gap.text(),
                            "The mirror of a-standby is more than a minute behind");
            assertThat(metrics()).contains("taffrail_mirror_problems" + series + "1.0");
        });

        mirror.report(topic, new byte[] {99});
        soon().untilAsserted(() ->
                assertThat(curl("/ui/v1/overview")).contains("the status cannot be read"));

        mirror.reportProblem(topic, MirrorReport.Kind.GROUPS, "A group is not copied.");
        long earlierMs = System.currentTimeMillis() - 600_000;
        mirror.report(topic, earlierMs, new Partition(1_007, 1_007, earlierMs, 0, 0, null));
        soon().untilAsserted(() ->
                assertThat(
                                TaffrailCommand.run(
                                                "--http",
                                                node.httpUrl(),
                                                "-b",
                                                node.bootstrapServers(),
                                                "cluster",
                                                "health")
                                        .output())
                        .containsPattern("mirror of a-standby.* has stopped")
                        .contains("copy of group offsets is incomplete"));
        assertThat(json("/ui/v1/topics/" + topic).at("/mirror/lagSeconds").asDouble())
                .isGreaterThanOrEqualTo(600);

        promote(topic);
        soon().untilAsserted(() ->
                assertThat(curl("/ui/v1/overview") + metrics())
                        .doesNotContain("mirror of a-standby", "taffrail_mirror_stopped" + series));
    }

    @Test
    void aBackupOfTheStandbyRestoresWritableTopics() throws Exception {
        String backups = "file://" + directory.resolve("backups");
        mirror.report("prices", 0, Partition.NOT_KNOWN);
        Program backup =
                TaffrailCommand.run("-b", node.bootstrapServers(), "backup", "create", backups);
        assertThat(backup.exitCode()).as(backup.output()).isZero();

        try (Standalone other = Node.up(directory.resolve("restored"))) {
            Program restore =
                    TaffrailCommand.run("-b", other.bootstrapServers(), "restore", backups);
            assertThat(restore.exitCode()).as(restore.output()).isZero();
            String table = other.httpUrl() + "/topics/prices/table/";
            soon().untilAsserted(() ->
                    assertThat(Program.run("curl", "-s", table + "b").output()).contains("second"));
            assertThat(Program.run("curl", "-s", "-XPUT", "-dx", table + "c").output())
                    .contains("\"offset\":1007");
        }
    }

    @Test
    void changesThatTheMirrorWouldUndoAreRejected() throws Exception {
        mirrored("copied", Map.of("segment.ms", "600000"));
        var partition = new TopicPartition("copied", 0);
        admin.alterConsumerGroupOffsets("fraud", Map.of(partition, new OffsetAndMetadata(1_000)))
                .all()
                .get();
        String settings = V3 + "/topics/copied/configs";
        String group = V3 + "/consumer-groups/fraud";
        for (String response :
                List.of(
                        curl(settings + "/retention.ms", JSON, "-XPUT", "-d{\"value\":\"7\"}"),
                        curl(settings + "/segment.ms?dry_run=true", "-XDELETE"),
                        curl(
                                V3 + "/topics/-/configs:alter",
                                JSON,
                                "-d{\"data\":[{\"topic_name\":\"copied\",\"configs\":[{\"name\":\"retention.ms\",\"value\":\"7\"}]}]}"),
                        curl(
                                V3 + "/topic-definitions/copied",
                                JSON,
                                "-XPUT",
                                "-d{\"name\":\"copied\",\"settings\":{}}"),
                        curl(group + "/offsets:reset?dry_run=true", JSON, "-d{\"to\":\"+1\"}"))) {
            assertThat(response).contains("is mirrored", "in the source cluster").endsWith("400");
        }
        for (String command :
                List.of(
                        "topic alter copied -c retention.ms=30d",
                        "group reset fraud --to latest --execute")) {
            Program run =
                    TaffrailCommand.run((command + " -b " + node.bootstrapServers()).split(" "));
            assertThat(run.output()).contains("is mirrored", "in the source cluster");
            assertThat(run.exitCode()).isNotZero();
        }
        assertThat(curl(group + "/offsets:reset?force=true", JSON, "-d{\"to\":\"1005\"}"))
                .as("for a group that only the standby has")
                .endsWith("200");
        assertThat(committed("fraud", partition)).isEqualTo(1_005);
        String forced =
                "group reset fraud --to 1001 --execute --force -b " + node.bootstrapServers();
        assertThat(TaffrailCommand.run(forced.split(" ")).exitCode()).isZero();
        assertThat(committed("fraud", partition)).isEqualTo(1_001);
        // The source may not have the group, so its deletion is only announced.
        assertThat(
                        List.of(
                                curl(group + "/offsets/copied?dry_run=true", "-XDELETE"),
                                curl(group + "?dry_run=true", "-XDELETE"),
                                Program.run(
                                                SourceTree.LAUNCHER.toString(),
                                                "group",
                                                "delete",
                                                "fraud",
                                                "--dry-run",
                                                "-b",
                                                node.bootstrapServers())
                                        .output()))
                .allMatch(each -> each.contains("the mirror copies it again"));
        assertThat(curl(settings + "/segment.ms", JSON, "-XPUT", "-d{\"value\":\"600000\"}"))
                .as("the value that it already has")
                .endsWith("204");
        assertThat(
                        curl(
                                settings + "/min.insync.replicas?dry_run=true",
                                JSON,
                                "-XPUT",
                                "-d{\"value\":\"1\"}"))
                .contains("If the source sets min.insync.replicas")
                .endsWith("200");
        soon().untilAsserted(() -> {
            JsonNode shown = json("/ui/v1/groups/fraud");
            assertThat(shown.get("measured").asBoolean()).isTrue();
            assertThat(shown.get("mirroredTopics").toString()).contains("copied");
            assertThat(shown.get("standing").isNull()).isTrue();
        });

        promote("copied");
        soon().untilAsserted(() -> assertThat(curl(group, "-XDELETE")).endsWith("204"));
    }

    @Test
    void theStatusTopicIsInternalAndProtected() throws Exception {
        assertThat(admin.listTopics().names().get()).doesNotContain(MirrorStatus.TOPIC);
        assertThatThrownBy(admin.deleteTopics(List.of(MirrorStatus.TOPIC)).all()::get)
                .hasCauseInstanceOf(InvalidTopicException.class);
        assertThat(curl("/topics/__mirror_status/records?key=k", "-dx"))
                .contains("only `taffrail mirror` can write");
    }

    private static String metrics() {
        return curl("/actuator/prometheus");
    }
}
