package io.taffrail.gateway.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import org.junit.jupiter.api.Test;

class RecentRebalancesTest {

    private final RecentRebalances recent = new RecentRebalances();

    @Test
    void theLastTimeoutIsReportedInPreferenceToLaterCauses() {
        recent.add(at(1_000), Cause.JOINED, "a", 0);
        recent.add(at(2_000), Cause.POLL_TIMEOUT, "b", 300_000);
        recent.add(at(3_000), Cause.JOINED, "b", 0);
        assertThat(recent.of("billing", at(4_000)))
                .isEqualTo(
                        new GroupRebalances(
                                "billing", 3, 1, 1_000, 3_000, Cause.POLL_TIMEOUT, "b", 300_000));
    }

    @Test
    void aLeaveIsReportedInPreferenceToALaterJoin() {
        recent.add(at(1_000), Cause.LEFT, "a", 0);
        recent.add(at(2_000), Cause.LEFT, "b", 0);
        recent.add(at(3_000), Cause.JOINED, "c", 0);
        assertThat(recent.of("billing", at(4_000)))
                .isNotNull()
                .extracting(GroupRebalances::cause, GroupRebalances::client)
                .containsExactly(Cause.LEFT, "b");
    }

    @Test
    void aMemberLostDuringARebalanceBecomesItsCause() {
        recent.add(at(1_000), Cause.JOINED, "a", 0);
        recent.onMemberLost(at(61_000), Cause.REBALANCE_TIMEOUT, "b", 60_000);
        assertThat(recent.of("billing", at(62_000)))
                .isEqualTo(
                        new GroupRebalances(
                                "billing",
                                1,
                                1,
                                1_000,
                                1_000,
                                Cause.REBALANCE_TIMEOUT,
                                "b",
                                60_000));
    }

    @Test
    void atMostFiftyRebalancesAreKeptForTwentyMinutes() {
        recent.add(at(1_000), Cause.LEFT, "a", 0);
        assertThat(recent.of("billing", at(1_000 + RecentRebalances.WINDOW_MS))).isNotNull();
        assertThat(recent.of("billing", at(1_001 + RecentRebalances.WINDOW_MS))).isNull();
        for (int i = 0; i < 2 * RecentRebalances.KEPT_MAX; i++) {
            recent.add(at(i), Cause.LEFT, "a", 0);
        }
        assertThat(recent.of("billing", at(100)))
                .isNotNull()
                .extracting(GroupRebalances::count)
                .isEqualTo(RecentRebalances.KEPT_MAX);
    }

    private static Moment at(long ms) {
        return new Moment(ms, ms);
    }
}
