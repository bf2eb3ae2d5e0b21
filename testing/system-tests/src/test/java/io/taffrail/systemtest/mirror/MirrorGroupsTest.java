package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The consumer groups and share groups of a migration. */
@Tag("system")
class MirrorGroupsTest extends KafkaMigration {

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aGroupThatCannotBeReadIsNamedAndStopsOnlyItself() throws Exception {
        var denial =
                new AclBinding(
                        new ResourcePattern(ResourceType.GROUP, "hidden", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:mirror", "*", AclOperation.DESCRIBE, AclPermissionType.DENY));
        source.create("partly", 1);
        source.write("partly", 10);
        source.commit("hidden", "partly", 6);
        source.commit("visible", "partly", 5);
        source.admin.createAcls(List.of(denial)).all().get();
        String problem = "The offsets of group hidden are not copied";
        String topics = "--topics=partly";
        try (var _ =
                new MirrorProcess(
                        directory,
                        sourceConfig,
                        topics,
                        "--exclude=_schemas",
                        "--without-acls",
                        "-b",
                        target.servers)) {
            awaitCommitted("5 note", "visible");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(fails(target.mirror("status", topics)))
                                    .contains(problem)
                                    .containsPattern("group offsets +problem"));
            assertThat(fails(target.mirror("verify", sourceConfig, topics)))
                    .contains("found 1 problem");
            assertThat(fails(target.mirror("promote", sourceConfig, topics, "--dry-run")))
                    .contains(problem);
            assertThat(succeeds(target.mirror("promote", "--force", topics, "--dry-run")))
                    .contains(problem);
            succeeds(
                    target.mirror(
                            "promote",
                            sourceConfig,
                            topics,
                            "--dry-run",
                            "--exclude-groups=hidden",
                            "--without-acls"));

            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            awaitCommitted("6 note", "hidden");
            await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror("status", topics)));
        } finally {
            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            source.admin.deleteConsumerGroups(List.of("hidden")).all().get();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aShareGroupContinuesAtItsStartOffsetAndAStreamsGroupIsInUse() throws Exception {
        var partition = new TopicPartition("jobs", 0);
        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        var setting =
                new AlterConfigOp(
                        new ConfigEntry("share.isolation.level", "read_committed"),
                        AlterConfigOp.OpType.SET);
        source.create("jobs", 1);
        source.write("jobs", 10);
        source.admin.incrementalAlterConfigs(Map.of(group, List.of(setting))).all().get();
        source.admin.alterShareGroupOffsets("workers", Map.of(partition, 4L)).all().get();
        try (var _ = new Running(connect(source), "jobs")) {
            target.awaitCopyOf(source, "jobs");
        }
        String[] promote = {
            "promote", sourceConfig, "--topics=jobs", "--idle=0s", "--without-acls"
        };
        var topology = new StreamsBuilder();
        topology.stream("jobs", Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                .foreach((_, _) -> {});
        var settings = new Properties();
        settings.putAll(
                Map.of(
                        "bootstrap.servers", source.servers,
                        "application.id", "idle-stream",
                        "group.protocol", "streams",
                        "commit.interval.ms", "3600000",
                        "state.dir", directory.resolve("streams").toString()));
        var streams = new KafkaStreams(topology.build(), settings);
        try {
            streams.start();
            await().atMost(TIMEOUT)
                    .failFast(() -> streams.state().hasCompletedShutdown())
                    .until(() -> streams.state() == KafkaStreams.State.RUNNING);
            assertThat(fails(target.mirror(promote))).contains("are committing: idle-stream.");
        } finally {
            streams.close(
                    CloseOptions.groupMembershipOperation(
                            CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }

        await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror(promote)));
        assertThat(
                        target.admin
                                .listShareGroupOffsets(
                                        Map.of("workers", new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo("workers")
                                .get()
                                .get(partition)
                                .startOffset())
                .isEqualTo(4);
        assertThat(
                        target.admin
                                .describeConfigs(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .get("share.isolation.level")
                                .value())
                .isEqualTo("read_committed");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aGroupFollowsTheSourceUntilItHasMembersInTheTarget() throws Exception {
        var partition = new TopicPartition("moved", 0);
        source.create("moved", 1);
        source.write("moved", 10);
        for (String group : List.of("reset", "deleted", "classic", "consumer")) {
            source.commit(group, "moved", 4);
        }
        try (var mirror = new Running(connect(source), "moved")) {
            awaitCommitted("4 note", "reset", "deleted", "classic", "consumer");
            var commits = new AtomicInteger();
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        // A group that replays commits again before the mirror has followed it.
                        var next = new OffsetAndMetadata(3, "commit " + commits.incrementAndGet());
                        source.admin
                                .alterConsumerGroupOffsets("reset", Map.of(partition, next))
                                .all()
                                .get();
                        return target.committed("reset").get(partition).startsWith("3 ");
                    });
            source.commit("classic", "moved", 2);
            awaitCommitted("2 note", "classic");
            try (var classic = member(target, "classic", "classic");
                    var consumer = member(target, "consumer", "consumer")) {
                source.commit("classic", "moved", 3);
                await().atMost(TIMEOUT)
                        .until(() ->
                                mirror.notes.stream()
                                        .anyMatch(note ->
                                                note.contains("has members in the target")));
                assertThat(target.committed("classic")).containsEntry(partition, "2 note");
                classic.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
                consumer.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
            }
        }
        source.commit("reset", "moved", 1);
        source.admin.deleteConsumerGroups(List.of("deleted")).all().get();

        String[] promote = {
            "promote", sourceConfig, "--topics=moved", "--idle=0s", "--without-acls"
        };
        try (var _ = member(source, "new-classic", "classic");
                var _ = member(source, "new-consumer", "consumer")) {
            assertThat(fails(target.mirror(promote)))
                    .contains("are committing: new-classic, new-consumer.");
        }
        List<String> notes = new CopyOnWriteArrayList<>();
        try (Connections from = connect(source);
                Connections to = connect(target)) {
            var options = new MirrorOptions(List.of("moved"), List.of(), List.of(), false);
            new Promotion(from, to, options, Run.inRealTime(Limits.of(1, 60_000, 0)), notes::add)
                    .promote(0, 2, false);
        }
        assertThat(String.join(" ", notes))
                .contains("higher than in the source: classic, consumer.");
        awaitCommitted("9 ", "classic", "consumer");
        awaitCommitted("1 note", "reset");
        assertThat(target.committed("deleted")).isEmpty();
    }

    /** Returns once it has read from the topic {@code moved}. */
    private static KafkaConsumer<String, String> member(
            Clients cluster, String group, String protocol) {
        var member = cluster.consumer("group.id", group, "group.protocol", protocol);
        member.subscribe(List.of("moved"));
        await().pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> !member.poll(Duration.ofMillis(50)).isEmpty());
        return member;
    }
}
