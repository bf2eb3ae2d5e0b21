package io.taffrail.controller.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.controller.command.ControllerCommand.AddAcls;
import io.taffrail.controller.command.ControllerCommand.AllocateProducerIds;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.AlterPartitions;
import io.taffrail.controller.command.ControllerCommand.BeginShutdown;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ChangeApiKey;
import io.taffrail.controller.command.ControllerCommand.ChangePassword;
import io.taffrail.controller.command.ControllerCommand.ChangeQuotas;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.CredentialEdit;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.IsrMember;
import io.taffrail.controller.command.ControllerCommand.IsrProposal;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.QuotaEdit;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.RemoveAcls;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.AccessChange.ChangeInbound;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.AccessChange.CreateKey;
import io.taffrail.kernel.access.AccessChange.CreateTokenSecret;
import io.taffrail.kernel.access.AccessChange.DeleteUser;
import io.taffrail.kernel.access.AccessChange.KeyUsed;
import io.taffrail.kernel.access.AccessChange.SetMembership;
import io.taffrail.kernel.access.AccessChange.SignOut;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.QueueChange;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

    private static final CommandStamp STAMP = new CommandStamp(1_700_000_000_000L, -5, "User:a");

    private static final Acl ACL =
            new Acl(
                    ResourcePattern.prefix(ResourceKind.TOPIC, "orders"),
                    Principal.user("alice"),
                    "10.0.0.0/8",
                    Operation.WRITE,
                    true);

    private static final List<ControllerCommand> EVERY_COMMAND =
            List.of(
                    new CreateCluster(),
                    new CreateTopic(
                            "orders",
                            3,
                            2,
                            List.of(List.of(1, 2), List.of(2, 1)),
                            Map.of("retention.ms", "5", "segment.ms", "7")),
                    new DeleteTopic(new UUID(1, 2)),
                    new CreatePartitions("orders", 5, List.of(List.of(3))),
                    new AlterConfigs(
                            ConfigResource.broker(3),
                            List.of(
                                    new ConfigEdit("a", ConfigEdit.Operation.SET, "1"),
                                    new ConfigEdit("b", ConfigEdit.Operation.DELETE, null),
                                    new ConfigEdit("c", ConfigEdit.Operation.APPEND, "x"),
                                    new ConfigEdit("d", ConfigEdit.Operation.SUBTRACT, "y")),
                            true),
                    new RegisterNode(
                            1_000,
                            "c",
                            new UUID(3, 4),
                            List.of(new Endpoint("PLAINTEXT", "localhost", 9092)),
                            null,
                            List.of(new UUID(5, 6))),
                    new FenceNode(1, 2),
                    new UnfenceNode(1, 2),
                    new BeginShutdown(1, 2),
                    new UnregisterNode(1),
                    new AlterPartitions(
                            1,
                            2,
                            List.of(
                                    new IsrProposal(
                                            new UUID(1, 2),
                                            0,
                                            3,
                                            4,
                                            List.of(new IsrMember(1, -1), new IsrMember(2, 9))))),
                    new AllocateProducerIds(1, 2),
                    new ControllerCommand.ChangeLosses(
                            List.of(
                                    new Loss(
                                            new Loss.Key(new UUID(5, 6), "g", Loss.Kind.UNFINISHED),
                                            7,
                                            new Loss.Range(3, 4, 9, 2))),
                            List.of(new Loss.Key(new UUID(5, 6), "g", Loss.Kind.UNFINISHED))),
                    new ControllerCommand.ChangeErasures(
                            List.of(
                                    new ErasureRequest(
                                            new UUID(1, 2),
                                            "User:a",
                                            3,
                                            List.of(
                                                    new ErasedTopic(
                                                            new UUID(5, 6),
                                                            "t",
                                                            KeyDigests.of(
                                                                    List.of(
                                                                            new byte[] {1},
                                                                            new byte[] {2})),
                                                            List.of(new ErasedTopic.End(7, 8)))))),
                            List.of(
                                    new ErasureReport(
                                            9, 1, ErasureReport.Stage.CLEARING, 50, "why"))),
                    new ControllerCommand.ChangeQueues(
                            List.of(
                                    new QueueChange(new UUID(5, 6), "g", "earliest", 7),
                                    new QueueChange(new UUID(5, 6), "h", null, 0))),
                    new ControllerCommand.ChangeTiers(
                            1,
                            List.of(
                                    new TierChange(
                                            new UUID(3, 4),
                                            5,
                                            6,
                                            new TierImage(
                                                    1,
                                                    2,
                                                    30,
                                                    4,
                                                    new TierImage.Index(5, -6, 7),
                                                    8,
                                                    9,
                                                    10)))),
                    new ControllerCommand.ReportReplicas(
                            1,
                            2,
                            List.of(
                                    new ReplicaReport(
                                            new UUID(3, 4),
                                            5,
                                            6,
                                            new LogReport(
                                                    LogReport.Condition.UNSYNCED, 7, 8, 9, 10)))),
                    new UpdateFeature("taffrail.rules", (short) 1, true),
                    new ElectLeaders(true, null),
                    new ElectLeaders(false, List.of(new PartitionName("orders", 3))),
                    new ReassignPartitions(
                            true,
                            List.of(
                                    new Reassignment(new PartitionName("orders", 3), List.of(1, 2)),
                                    new Reassignment(new PartitionName("orders", 4), null))),
                    new AddAcls(List.of(ACL)),
                    new RemoveAcls(
                            List.of(
                                    AclFilter.ALL,
                                    AclFilter.of(ACL),
                                    new AclFilter(
                                            ResourceKind.TOPIC,
                                            AclFilter.Patterns.MATCH,
                                            "orders",
                                            null,
                                            null,
                                            Operation.READ,
                                            false))),
                    new ChangePassword(
                            "alice",
                            List.of(
                                    new CredentialEdit(
                                            "SCRAM-SHA-256",
                                            new ScramCredential(
                                                    "SCRAM-SHA-256",
                                                    "c2FsdA==",
                                                    "a2V5",
                                                    "a2V5",
                                                    4096)),
                                    new CredentialEdit("SCRAM-SHA-512", null))),
                    new ChangeQuotas(
                            new QuotaEntity("alice", QuotaEntity.DEFAULT, null),
                            List.of(
                                    new QuotaEdit("producer_byte_rate", 1024.0),
                                    new QuotaEdit("consumer_byte_rate", null))),
                    new ChangeApiKey("k1", new ApiKey("k1", "alice", "aGFzaA==", 5, ApiKey.NEVER)),
                    new ChangeApiKey("k1", null),
                    new ChangeAccess(
                            new CreateKey(
                                    new ApiKey(
                                            "k2",
                                            "alice",
                                            "aGFzaA==",
                                            5,
                                            9,
                                            "ci",
                                            Origin.external(3, Set.of("a", "b")).withSession("s"),
                                            7))),
                    new ImportMetadata(
                            List.of(
                                    new ConfigChanged(
                                            ConfigResource.group("g"), "share.paused", "true"))),
                    new ChangeAccess(new KeyUsed("k2")),
                    new ChangeAccess(new DeleteUser("alice", true)),
                    new ChangeAccess(new SetMembership("payments", "alice", true)),
                    new ChangeAccess(new SignOut("alice", "s", 9)),
                    new ChangeAccess(
                            new AccessChange.StoreGroupList(new GroupList(Set.of("a", "b"), 9))),
                    new ChangeAccess(new CreateTokenSecret("c2VjcmV0")),
                    new ChangeAccess(
                            new ChangeInbound(
                                    new InboundEndpoint.Id("pushes", "github"),
                                    null,
                                    new UUID(1, 2))),
                    new ChangeAccess(
                            new ChangeWebhook(
                                    new Webhook.Id("orders", "billing"), null, new UUID(1, 2))),
                    new ChangeAccess(
                            new Audit(
                                    "RECORDS_DELETED",
                                    "TOPIC",
                                    "orders",
                                    "orders",
                                    Map.of("before", "0=5"))));

    @Test
    void everyCommandRoundTrips() {
        for (ControllerCommand command : EVERY_COMMAND) {
            var stamped = new StampedCommand(STAMP, command);
            assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(stamped))))
                    .isEqualTo(stamped);
        }
        assertThat(EVERY_COMMAND.stream().map(Object::getClass).distinct())
                .as("the sample has one of each kind")
                .hasSize(kinds(ControllerCommand.class));
    }

    private static int kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).mapToInt(CommandCodecTest::kinds).sum()
                : 1;
    }

    @Test
    void theBytesOfACommandAreThoseOfVersionOne() {
        var stamped =
                new StampedCommand(
                        new CommandStamp(1_000, 255, "User:a"),
                        new CreateTopic("t", 3, 1, List.of(), Map.of("a", "b")));

        assertThat(HexFormat.of().formatHex(CommandCodec.encode(stamped)))
                .isEqualTo(
                        "01" // version 1
                                + "d00f" // at 1000
                                + "00000000000000ff" // seed
                                + "0c557365723a61" // User:a
                                + "02" // CreateTopic
                                + "0274" // t
                                + "06" // 3 partitions
                                + "02" // 1 replica
                                + "00" // no assignment
                                + "02" // one setting
                                + "02610262"); // a = b
    }

    /** Uses the bytes that earlier versions wrote. */
    @Test
    void aClusterStartsAtItsRecordedLevelRegardlessOfThisVersion() {
        byte[] bytes = HexFormat.of().parseHex("01d00f00000000000000ff0c557365723a6101");
        StampedCommand stamped = CommandCodec.decode(ByteBuffer.wrap(bytes));
        assertThat(stamped.command()).isEqualTo(new CreateCluster((short) 4));
        assertThat(CommandCodec.encode(stamped)).isEqualTo(bytes);
    }

    @Test
    void truncatedCommandsAndOtherVersionsAreRejected() {
        for (ControllerCommand command : EVERY_COMMAND) {
            byte[] bytes = CommandCodec.encode(new StampedCommand(STAMP, command));
            for (int length = 0; length < bytes.length; length++) {
                ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(bytes, length));
                assertThatThrownBy(() -> CommandCodec.decode(cut))
                        .isInstanceOf(UnreadableMetadata.class);
            }
        }
        assertThatThrownBy(() -> CommandCodec.decode(ByteBuffer.wrap(new byte[] {9, 1, 1})))
                .hasMessageContaining("version 9, but this version reads 1");
    }
}
