package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Join;
import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CoordinatorMemoryTest extends ShardsInMemory {

    @Override
    long memoryBytes() {
        return 20_000;
    }

    private CallResult<Object> commitAs(String group) throws Exception {
        var offsets = List.of(new Offset(ORDERS, null, 1, -1, null));
        return ask(one, new Commit(group, "", null, -1, -1, ErrorCode.ILLEGAL_GENERATION, offsets))
                .get();
    }

    @Test
    void newGroupsAreRejectedWhenMemoryIsShortAndExistingOnesStillCommit() throws Exception {
        assign(ONE);
        await().until(() -> commit(one, 1) instanceof CallResult.Success);
        int groups = 0;
        while (groups < 1_000 && commitAs("abandoned-" + groups) instanceof CallResult.Success) {
            groups++;
        }
        long taken = memory.takenBytes();

        assertThat(groups).isBetween(20, 100);
        assertThat(rejection(commitAs("another"))).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(commit(one, 2)).isInstanceOf(CallResult.Success.class);
        assertThat(memory.takenBytes()).isEqualTo(taken);

        // The next owner computes the same usage from the log, and the previous owner's drops to
        // zero.
        assign(OTHER);
        await().ignoreExceptions().untilAsserted(() -> assertThat(committed(other)).isEqualTo(2));
        await().until(() -> memory.takenBytes() == taken);
    }

    @Test
    void metadataCannotGrowBeyondThePoolInSmallSteps() throws Exception {
        assign(ONE);
        await().until(() -> commit(one, 1) instanceof CallResult.Success);

        for (int length = 0; length <= 4_000; length += 200) {
            for (int group = 0; group < 10; group++) {
                var offsets = List.of(new Offset(ORDERS, null, 1, -1, "x".repeat(length)));
                ask(
                                one,
                                new Commit(
                                        "g" + group,
                                        "",
                                        null,
                                        -1,
                                        -1,
                                        ErrorCode.ILLEGAL_GENERATION,
                                        offsets))
                        .get();
            }
        }

        assertThat(memory.takenBytes()).isBetween(15_000L, 20_000L);
    }

    @Test
    void aRejectedJoinUsesNoMemoryAndAWaitingMemberDoes() throws Exception {
        assign(ONE);
        await().until(() -> commit(one, 1) instanceof CallResult.Success);
        long before = memory.takenBytes();

        for (int i = 0; i < 10; i++) {
            assertThat(rejection(ask(one, join("unknown")).get()))
                    .isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        assertThat(memory.takenBytes()).isEqualTo(before);

        ask(one, join(""));
        ask(one, join(""));
        assertThat(rejection(ask(one, join("")).get()))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    private static Join join(String memberId) {
        var protocols = List.of(new OfferedProtocol("range", new OpaqueBytes(new byte[7_000])));
        return new Join(
                "members", memberId, null, "c", "/h", 45_000, 45_000, "custom", protocols, false,
                false);
    }
}
