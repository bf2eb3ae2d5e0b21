package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** {@link FailedSuccessorTest} calls the method in the pinned version of Ratis. */
class LeadershipTransferTest {

    @Test
    void aRatisWithoutThePrivateMethodIsRejected() {
        assertThatThrownBy(() -> LeadershipTransfer.endOfTransfer("java.lang.Object"))
                .hasMessageContainingAll(
                        "onGroupLeaderElected", "use the Ratis jars of this release");
    }
}
