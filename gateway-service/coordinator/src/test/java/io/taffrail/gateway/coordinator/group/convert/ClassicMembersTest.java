package io.taffrail.gateway.coordinator.group.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.MigrationPolicy;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Describe;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Joined;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.MemberIdRequired;
import io.taffrail.gateway.coordinator.group.classic.LeavingMember;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Classic protocol members in a group with server-side assignment. */
class ClassicMembersTest {

    private final MixedGroup group = new MixedGroup();
    private final ModernConsumer modern = group.modern("m");
    private final ClassicConsumer classic = group.eager("c");

    private void bothAreIn() {
        modern.join();
        classic.join();
        group.settle();
    }

    @Test
    void aNewMemberGetsItsIdAndThenImmediatelyItsGeneration() {
        modern.join();

        var id = group.ask(classic.request()).value();
        assertThat(id).isInstanceOf(MemberIdRequired.class);
        classic.memberId = id.memberId();
        var joined = (Joined) group.ask(classic.request()).value();

        assertThat(joined.generation()).isEqualTo(3);
        assertThat(joined.protocolName()).isEqualTo("range");
        assertThat(joined.leader()).as("nobody leads").isEmpty();
        assertThat(joined.members()).isEmpty();
    }

    @Test
    void aMemberWithoutACommonProtocolIsRejected() {
        bothAreIn();
        Join usual = classic.request();
        OpaqueBytes metadata = usual.protocols().getFirst().metadata();

        assertThat(group.ask(offering("consumer", "sticky", metadata)).rejection())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(group.ask(offering("connect", "range", metadata)).rejection())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(group.ask(offering("consumer", "range", OpaqueBytes.EMPTY)).rejection())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void theSessionTimeoutMustBeWithinItsLimits() {
        modern.join();
        OpaqueBytes metadata = classic.request().protocols().getFirst().metadata();
        int minMs = GroupSettings.DEFAULT.minSessionTimeoutMs();
        int maxMs = GroupSettings.DEFAULT.maxSessionTimeoutMs();

        for (int timeoutMs : List.of(minMs - 1, maxMs + 1)) {
            assertThat(group.ask(offering("consumer", "range", metadata, timeoutMs)).rejection())
                    .isEqualTo(ErrorCode.INVALID_SESSION_TIMEOUT);
        }
        for (int timeoutMs : List.of(minMs, maxMs)) {
            assertThat(group.ask(offering("consumer", "range", metadata, timeoutMs)).value())
                    .isInstanceOf(MemberIdRequired.class);
        }
    }

    private static Join offering(String type, String protocol, OpaqueBytes metadata) {
        return offering(type, protocol, metadata, 10_000);
    }

    private static Join offering(
            String type, String protocol, OpaqueBytes metadata, int sessionTimeoutMs) {
        return new Join(
                MixedGroup.GROUP,
                "",
                null,
                "other",
                "/host",
                sessionTimeoutMs,
                30_000,
                type,
                List.of(new OfferedProtocol(protocol, metadata)),
                true,
                true);
    }

    @Test
    void aDisabledMigrationPolicyRejectsClassicMembers() {
        modern.join();

        group.under(MigrationPolicy.DISABLED);
        assertThat(group.ask(classic.request()).rejection())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);

        group.under(MigrationPolicy.UPGRADE);
        assertThat(group.ask(classic.request()).value()).isInstanceOf(MemberIdRequired.class);
    }

    @Test
    void aFullGroupRejectsNewMembers() {
        modern.join();
        group.under(MigrationPolicy.BIDIRECTIONAL, 9, 1);

        assertThat(group.ask(classic.request()).rejection())
                .isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
    }

    @Test
    void aMemberIsRemovedAfterItsOwnSessionTimeout() {
        bothAreIn();
        group.forget(classic);
        group.shard.advance(9_999);
        modern.beat();
        assertThat(group.describe().members()).hasSize(2);

        group.shard.advance(1);

        assertThat(group.describe().members()).hasSize(1);
        assertThat(group.ask(classic.beatRequest()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        group.settle();
        assertThat(modern.owned.size()).isEqualTo(6);
    }

    @Test
    void aMembersSessionTimeoutSurvivesATakeover() {
        bothAreIn();

        group.shard.reload();
        group.shard.advance(10_000);

        assertThat(group.describe().members()).hasSize(1);
    }

    @Test
    void aMemberThatDoesNotRejoinIsRemovedAfterItsRebalanceTimeout() {
        bothAreIn();
        group.modern("m2").join();

        for (int s = 0; s < 6; s++) {
            assertThat(group.ask(classic.beatRequest()).rejection())
                    .isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
            group.shard.advance(5_000);
        }

        assertThat(group.ask(classic.beatRequest()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberThatDoesNotSyncIsRemovedAfterItsRebalanceTimeout() {
        bothAreIn();
        group.ask(classic.request()).value();

        for (int s = 0; s < 6; s++) {
            group.ask(classic.beatRequest()).value();
            group.shard.advance(5_000);
        }

        assertThat(group.ask(classic.beatRequest()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aSyncOfAnotherGenerationOrProtocolIsRejected() {
        bothAreIn();
        Sync usual = classic.syncRequest();
        assertThat(group.ask(usual).value().protocolName()).isEqualTo("range");

        classic.generation++;
        assertThat(group.ask(classic.syncRequest()).rejection())
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(group.ask(classic.beatRequest()).rejection())
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(
                        group.ask(
                                        new Sync(
                                                MixedGroup.GROUP,
                                                usual.memberId(),
                                                null,
                                                usual.generation(),
                                                "consumer",
                                                "sticky",
                                                usual.assignments()))
                                .rejection())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        group.modern("m2").join();
        assertThat(group.ask(usual).rejection()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    @Test
    void aConsumerProtocolMemberCannotSendClassicSyncsOrHeartbeats() {
        bothAreIn();
        classic.memberId = modern.name;

        assertThat(group.ask(classic.beatRequest()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(group.ask(classic.syncRequest()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    /**
     * Otherwise it would get a new epoch, and could commit partitions that another member now owns.
     */
    @Test
    void aRemovedMemberThatStillClaimsPartitionsIsRejected() {
        modern.join();
        ClassicConsumer cooperative = group.cooperative("d");
        cooperative.join();
        group.settle();
        group.shard.advance(10_000);
        modern.beat();

        assertThat(cooperative.owned).isNotEmpty();
        assertThat(group.ask(cooperative.request()).rejection())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);

        cooperative.owned.clear();
        assertThat(group.ask(cooperative.request()).value()).isInstanceOf(Joined.class);
    }

    @Test
    void anAdminRemovesMembersOfBothProtocols() {
        modern.named("i1").join();
        classic.named("i2").join();
        group.settle();

        var left =
                group.ask(
                                new Leave(
                                        MixedGroup.GROUP,
                                        List.of(
                                                new LeavingMember("", "i1", null),
                                                new LeavingMember("", "i2", null),
                                                new LeavingMember("", "i3", null))))
                        .value();

        assertThat(left.get(0).error()).isNull();
        assertThat(left.get(1).error()).isNull();
        assertThat(Objects.requireNonNull(left.get(2).error()).reason())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(group.describe().members()).isEmpty();
        group.assertLoadsAlike();
    }

    @Test
    void addedPartitionsAreAssignedToClassicMembers() {
        bothAreIn();

        group.grow(8);
        group.settle();

        assertThat(classic.owned).hasSize(4);
        assertThat(modern.owned.size()).isEqualTo(4);
    }

    @Test
    void theGroupIsNotDescribedAsAClassicGroup() {
        bothAreIn();

        assertThat(group.ask(new Describe(MixedGroup.GROUP)).rejection())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(group.describe().state()).isEqualTo("Stable");
    }

    @Test
    void anAbsentStaticConsumerReturnsWithTheClassicProtocol() {
        modern.named("i1").join();
        group.modern("m2").join();
        group.settle();
        List<Integer> had = modern.owned.partitions(MixedGroup.TOPIC_ID);
        modern.leaveForAWhile();
        group.forget(modern);

        classic.named("i1").join();

        assertThat(classic.owned).containsExactlyElementsOf(had);
        assertThat(group.settle().describe().members()).hasSize(2);
        assertThat(group.describe().groupEpoch()).as("nothing has changed").isEqualTo(3);
    }

    @Test
    void aMemberWithAnotherMembersInstanceIdIsFenced() {
        modern.join();
        classic.named("i1").join();
        classic.memberId = "somebody";

        assertThat(group.ask(classic.request()).rejection())
                .isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        classic.instanceId = "i2";
        assertThat(group.ask(classic.request()).rejection()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
