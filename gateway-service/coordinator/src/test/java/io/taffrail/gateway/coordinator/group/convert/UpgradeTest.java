package io.taffrail.gateway.coordinator.group.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.MigrationPolicy;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.GroupEpoch;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberAssigned;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberSubscribed;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.MemberTarget;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry.TargetEpoch;
import io.taffrail.kernel.fault.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.junit.jupiter.api.Test;

/** Which classic groups are upgraded to consumer groups, and their members' state afterwards. */
class UpgradeTest {

    private final MixedGroup group = new MixedGroup();

    private ClassicConsumer twoConsumers() {
        ClassicConsumer first = group.eager("c1");
        first.join();
        group.eager("c2").join();
        group.settle();
        return first;
    }

    @Test
    void theEntriesAndTheirOrderMatchKafka() {
        twoConsumers();
        int before = group.shard.log().size();

        group.modern("m").join();

        List<GroupEntry> written = group.shard.log().subList(before, group.shard.log().size());
        assertThat(written.subList(0, 9))
                .extracting(entry -> (Object) entry.getClass())
                .containsExactly(
                        ClassicGroupWritten.class,
                        MemberSubscribed.class,
                        MemberSubscribed.class,
                        GroupEpoch.class,
                        MemberTarget.class,
                        MemberTarget.class,
                        TargetEpoch.class,
                        MemberAssigned.class,
                        MemberAssigned.class);
        assertThat(((ClassicGroupWritten) written.getFirst()).value()).isNull();
        var epoch = Objects.requireNonNull(((GroupEpoch) written.get(3)).value());
        assertThat(epoch.epoch()).as("the generation goes on as the epoch").isEqualTo(1);
    }

    @Test
    void offsetsAreKeptAndTheGenerationBecomesTheCommitEpoch() {
        ClassicConsumer classic = twoConsumers();
        group.commit(classic.memberId, classic.generation, 0, 41).value();

        group.modern("m").join();

        assertThat(group.committed(0)).isEqualTo(41);
        assertThat(group.commit(classic.memberId, classic.generation, 0, 42).value().rejections())
                .containsOnlyNulls();
        assertThat(group.commit(classic.memberId, classic.generation + 1, 0, 43).rejection())
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        group.settle();
        assertThat(group.commit(classic.memberId, 1, 1, 43).rejection())
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(group.commit("nobody", 2, 0, 43).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(group.committed(0)).isEqualTo(42);
    }

    @Test
    void theMigrationPolicyControlsTheUpgrade() {
        group.under(MigrationPolicy.DOWNGRADE);
        twoConsumers();
        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        group.under(MigrationPolicy.DISABLED);
        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(group.type()).isEqualTo(GroupType.CLASSIC);

        group.under(MigrationPolicy.UPGRADE);

        assertThat(group.modern("n").tryToJoin().value().memberEpoch()).isEqualTo(2);
    }

    @Test
    void aGroupThatIsTooLargeIsNotConverted() {
        group.under(MigrationPolicy.BIDIRECTIONAL, 9, 1);
        twoConsumers();
        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);

        group.under(MigrationPolicy.BIDIRECTIONAL, 9, 2);

        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(group.type()).isEqualTo(GroupType.CLASSIC);
    }

    @Test
    void aConnectGroupIsNotConverted() {
        joinAs("connect", OpaqueBytes.EMPTY, null);

        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void anUnreadableSubscriptionIsRejected() {
        joinAs("consumer", new OpaqueBytes(new byte[] {0, 1, 0}), null);

        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(group.type()).isEqualTo(GroupType.CLASSIC);
    }

    @Test
    void aGroupWithCustomAssignorDataIsNotConverted() {
        OpaqueBytes subscription = group.eager("c").request().protocols().getFirst().metadata();
        joinAs(
                "consumer",
                subscription,
                new Assignment(List.of(), ByteBuffer.wrap(new byte[] {1, 2})));

        assertThat(group.modern("m").tryToJoin().rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    /** Creates a group whose leader gives itself the assignment. */
    private void joinAs(String protocolType, OpaqueBytes metadata, Assignment assignment) {
        var join =
                new Join(
                        MixedGroup.GROUP,
                        "",
                        null,
                        "w",
                        "/host",
                        100_000,
                        30_000,
                        protocolType,
                        List.of(new OfferedProtocol("x", metadata)),
                        false,
                        true);
        var joined = group.ask(join);
        group.shard.advance(3_000);
        JoinResult response = joined.value();
        OpaqueBytes given =
                assignment == null
                        ? OpaqueBytes.EMPTY
                        : new OpaqueBytes(ConsumerProtocol.serializeAssignment(assignment).array());
        group.ask(
                        new Sync(
                                MixedGroup.GROUP,
                                response.memberId(),
                                null,
                                ((Joined) response).generation(),
                                protocolType,
                                "x",
                                Map.of(response.memberId(), given)))
                .value();
    }

    @Test
    void aMemberWaitingForAGenerationMustRejoin() {
        twoConsumers();
        ClassicConsumer third = group.eager("c3");
        third.join();
        assertThat(third.joining).as("it waits for the others").isNotNull();

        group.modern("m").join();
        third.go();

        assertThat(third.rejections).containsExactly(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(group.settle().describe().members()).hasSize(4);
        assertThat(third.owned).isNotEmpty();
    }

    @Test
    void aGroupBeforeItsFirstGenerationHasNoMembersToConvert() {
        ClassicConsumer first = group.eager("c");
        first.join();
        assertThat(first.joining).isNotNull();

        ModernConsumer modern = group.modern("m");
        modern.join();
        first.go();

        assertThat(first.rejections).containsExactly(ErrorCode.REBALANCE_IN_PROGRESS);
        group.settle();
        assertThat(first.owned).hasSize(3);
        assertThat(modern.owned.size()).isEqualTo(3);
    }

    /** Its members have left, and a pending member is still awaited. */
    @Test
    void aGroupWithoutMembersIsWrittenAsEmptyBeforeItIsConverted() {
        ClassicConsumer only = group.eager("c");
        only.join();
        group.settle();
        assertThat(group.ask(group.eager("slow").request()).value().memberId()).isNotEmpty();
        only.leave();
        group.forget(only);
        int before = group.shard.log().size();

        ModernConsumer modern = group.modern("m");
        modern.join();

        assertThat(group.shard.log().subList(before, before + 2))
                .extracting(entry -> ((ClassicGroupWritten) entry).value())
                .satisfiesExactly(
                        empty -> {
                            assertThat(empty.members()).isEmpty();
                            assertThat(empty.generation()).isEqualTo(2);
                        },
                        gone -> assertThat(gone).isNull());
        assertThat(group.settle().describe().members()).hasSize(1);
    }

    @Test
    void aStaticConsumerKeepsItsPartitionsWhenItSwitchesProtocols() {
        ClassicConsumer first = group.eager("s1").named("i1");
        ClassicConsumer second = group.eager("s2").named("i2");
        first.join();
        second.join();
        group.settle();
        List<Integer> had = List.copyOf(first.owned);
        group.forget(first);

        ModernConsumer back = group.modern("m1").named("i1");
        back.join();

        assertThat(back.owned.partitions(MixedGroup.TOPIC_ID)).isEqualTo(had);
        assertThat(group.ask(first.beatRequest()).rejection())
                .as("the process that it replaced")
                .isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(group.settle().describe().members()).hasSize(2);
    }

    @Test
    void aStaticConsumerIsNotRemovedWhileTheGroupRebalances() {
        ClassicConsumer first = group.eager("s1").named("i1");
        first.join();
        group.settle();
        ClassicConsumer second = group.eager("c2");
        second.join();
        group.forget(first);

        ModernConsumer back = group.modern("m1").named("i1");
        back.join();
        second.go();
        group.settle();

        assertThat(second.owned).as("it was new while the group rebalanced").hasSize(3);
        assertThat(back.owned.size()).isEqualTo(3);
    }

    /** The leader has revoked partitions from the member, which does not know that yet. */
    @Test
    void partitionsThatACooperativeMemberStillOwnsAreNotAssigned() {
        ClassicConsumer first = group.cooperative("c1");
        first.join();
        group.settle();
        ClassicConsumer second = group.cooperative("c2");
        second.join();
        group.ask(first.request());
        second.go();
        Sync ofLeader = first.syncOf(List.of(second.memberId));
        group.ask(ofLeader).value();
        second.go();

        group.modern("m").join();
        second.beat();

        assertThat(first.owned).as("it has not seen the answer").hasSize(MixedGroup.PARTITIONS);
        assertThat(second.owned).isEmpty();
        assertThat(group.describe().members())
                .filteredOn(member -> member.memberId().equals(first.memberId))
                .allSatisfy(member ->
                        assertThat(member.assigned().size()).isEqualTo(MixedGroup.PARTITIONS));
    }

    @Test
    void membersAreDescribedWithTheirProtocol() {
        twoConsumers();
        group.modern("m").join();

        assertThat(group.describe().members())
                .extracting(member -> member.subscription().classic() != null)
                .containsExactly(true, true, false);
        assertThat(group.describe().members().getFirst().subscription().topicNames())
                .containsExactly(MixedGroup.TOPIC);
    }

    /** librdkafka's assignor writes user data, unlike the Java client's. */
    @Test
    void cooperativeStickyAssignmentsMayHaveUserData() {
        ClassicConsumer classic = group.cooperative("c");
        classic.userData = ByteBuffer.allocate(4);
        classic.join();
        group.settle();
        assertThat(group.modern("m").tryToJoin().value().memberEpoch()).isEqualTo(2);
    }
}
