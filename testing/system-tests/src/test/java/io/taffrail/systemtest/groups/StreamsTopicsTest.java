package io.taffrail.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The coordinator creates a streams group's internal topics as the member, and reports why it
 * cannot.
 */
@Tag("system")
class StreamsTopicsTest {
    @Test
    void theStatusExplainsEachFailureUntilTheTopicExists(@TempDir Path data) throws Exception {
        var settings =
                Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true",
                        "offsets.topic.num.partitions",
                        "1",
                        "group.streams.initial.rebalance.delay.ms",
                        "0");
        try (Standalone node = Standalone.start(new UpOptions(data, 0, 0, "127.0.0.1", settings));
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
                var client = new NodeClient(ClientConfig.named("test"))) {
            admin.createTopics(List.of(new NewTopic("in", 3, (short) 1))).all().get();
            admin.listConsumerGroupOffsets("app").all().get();
            var address =
                    new NodeAddress(
                            "127.0.0.1",
                            Integer.parseInt(node.bootstrapServers().replaceAll(".*:", "")));
            BiFunction<String, Integer, String> statusOf =
                    (group, replicas) ->
                            client.send(
                                            address,
                                            join(group, replicas),
                                            StreamsGroupHeartbeatResponseData.class)
                                    .join()
                                    .status()
                                    .toString();

            assertThat(statusOf.apply("wide", 3))
                    .contains("cannot create wide-log", "replication factor");

            admin.createAcls(
                            List.of(
                                    allow(
                                            ResourceType.CLUSTER,
                                            "kafka-cluster",
                                            AclOperation.ALTER),
                                    allow(ResourceType.TOPIC, "app-log", AclOperation.DESCRIBE)))
                    .all()
                    .get();
            assertThat(statusOf.apply("app", 1)).contains("not authorized to CREATE TOPIC app-log");

            admin.createAcls(List.of(allow(ResourceType.TOPIC, "app-log", AclOperation.ALL)))
                    .all()
                    .get();
            await().until(() -> statusOf.apply("app", 1).equals("[]"));
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "app-log");
            assertThat(
                            admin.describeConfigs(List.of(topic))
                                    .all()
                                    .get()
                                    .get(topic)
                                    .get("cleanup.policy")
                                    .value())
                    .isEqualTo("compact");
        }
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }

    private static StreamsGroupHeartbeatRequestData join(String group, int replicas) {
        var compact =
                new StreamsGroupHeartbeatRequestData.KeyValue()
                        .setKey("cleanup.policy")
                        .setValue("compact");
        var changelog =
                new TopicInfo()
                        .setName(group + "-log")
                        .setReplicationFactor((short) replicas)
                        .setTopicConfigs(List.of(compact));
        var only =
                new Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of("in"))
                        .setStateChangelogTopics(List.of(changelog));
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("thread")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(
                        new StreamsGroupHeartbeatRequestData.Topology()
                                .setSubtopologies(List.of(only)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }
}
