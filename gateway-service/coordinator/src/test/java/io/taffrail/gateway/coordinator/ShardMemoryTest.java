package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardMemoryTest extends ShardsInMemory {

    @Override
    long memoryBytes() {
        return 20_000;
    }

    private Answer<Object> commitAs(String group) throws Exception {
        var offsets = List.of(new Offset(ORDERS, null, 1, -1, null));
        return ask(one, new Commit(group, "", null, -1, -1, Rejection.ILLEGAL_GENERATION, offsets))
                .get();
    }

    @Test
    void newGroupsAreRejectedWhenMemoryIsShortAndExistingOnesStillCommit() throws Exception {
        assign(ONE);
        await().until(() -> commit(one, 1) instanceof Answer.Given);
        int groups = 0;
        while (groups < 1_000 && commitAs("abandoned-" + groups) instanceof Answer.Given) {
            groups++;
        }
        long taken = memory.takenBytes();

        assertThat(groups).isBetween(20, 100);
        assertThat(refusal(commitAs("another"))).isEqualTo(Rejection.COORDINATOR_NOT_AVAILABLE);
        assertThat(commit(one, 2)).isInstanceOf(Answer.Given.class);
        assertThat(memory.takenBytes()).isEqualTo(taken);

        // The next owner counts the same from the log, and the previous one counts nothing.
        assign(OTHER);
        await().ignoreExceptions().untilAsserted(() -> assertThat(committed(other)).isEqualTo(2));
        await().until(() -> memory.takenBytes() == taken);
    }

    @Test
    void unwrittenMembersCountUntilTheirSessionCanHaveEnded() {
        var pool = new SharedPool(1_000);
        var shard = new ShardMemory(pool);

        assertThat(shard.admits(new Growth(true, 900, 45_000), 0)).isTrue();
        assertThat(shard.admits(Growth.ENTRY, 1)).isFalse();
        assertThat(shard.admits(new Growth(true, 50, 45_000), 1)).isTrue();
        assertThat(shard.admits(new Growth(true, 900, 45_000), 1)).isFalse();
        assertThat(shard.admits(null, 45_001)).isTrue();
        assertThat(pool.takenBytes()).isZero();
    }
}
