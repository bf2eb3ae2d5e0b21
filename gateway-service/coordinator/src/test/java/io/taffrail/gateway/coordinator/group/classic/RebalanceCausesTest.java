package io.taffrail.gateway.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The rebalance causes that a coordinator records. */
class RebalanceCausesTest {

    private final Transcript transcript = new Transcript();

    @Test
    void aMemberThatLeavesIsTheCause() {
        transcript
                .plays(EagerRebalanceTest.TWO_MEMBERS)
                .plays(
                        """
                        > a leaves
                        a: a left
                        """);
        assertThat(latest().cause()).isEqualTo(Cause.LEFT);
        assertThat(latest().timeouts()).isZero();
        assertThat(latest().client()).isNotEmpty();
    }

    @Test
    void aDeadMemberIsReportedWithItsSessionTimeout() {
        transcript
                .plays(EagerRebalanceTest.TWO_MEMBERS)
                .plays(
                        """
                        > 6000 ms pass
                        > a beats
                        a: alive
                        > 4000 ms pass
                        """);
        assertThat(latest().cause()).isEqualTo(Cause.SESSION_TIMEOUT);
        assertThat(latest().timeoutMs()).isEqualTo(10_000);
    }

    private GroupRebalances latest() {
        return Objects.requireNonNull(
                transcript.group().recentRebalances().of("g", new Moment(0, 0)));
    }
}
