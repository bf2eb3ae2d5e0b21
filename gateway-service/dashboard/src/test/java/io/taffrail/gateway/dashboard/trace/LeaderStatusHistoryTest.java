package io.taffrail.gateway.dashboard.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.trace.LeaderStatusHistory.Span;
import io.taffrail.protocol.wire.PartitionStatus;
import io.taffrail.protocol.wire.PartitionStatus.Follower;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Derives the time of a step from the responses of a polled leader. */
class LeaderStatusHistoryTest {

    private final LeaderStatusHistory responses = new LeaderStatusHistory();

    @Test
    void aStepIsBetweenTheLastResponseWithoutItAndTheFirstWithIt() {
        responses.add(10, 12, standing(5, 5));
        responses.add(20, 22, standing(6, 5));
        responses.add(30, 32, standing(6, 6));

        assertThat(responses.passed(5, PartitionStatus::endOffset)).isEqualTo(new Span(10, 22));
        assertThat(responses.passed(5, PartitionStatus::highWatermark)).isEqualTo(new Span(20, 32));
        assertThat(responses.passed(6, PartitionStatus::endOffset)).isNull();
    }

    @Test
    void anUnchangedResponseMovesTheStartOfTheSpan() {
        responses.add(10, 12, standing(5, 5));
        responses.add(20, 22, standing(5, 5));
        responses.add(30, 32, standing(5, 5));
        responses.add(40, 42, standing(6, 5));
        responses.add(50, 52, standing(6, 5));

        assertThat(responses.passed(5, PartitionStatus::endOffset)).isEqualTo(new Span(30, 42));
        assertThat(responses.count()).isEqualTo(5);
    }

    @Test
    void aStepInTheFirstResponseHasNoEarliestTime() {
        responses.add(10, 12, standing(6, 6));

        Span span = responses.passed(5, PartitionStatus::endOffset);

        assertThat(span).isEqualTo(new Span(Long.MIN_VALUE, 12));
        assertThat(span.notBefore(8)).isEqualTo(new Span(8, 12));
        assertThat(span.notBefore(8).notAfter(11)).isEqualTo(new Span(8, 11));
        assertThat(span.notBefore(15)).isEqualTo(new Span(15, 15));
    }

    @Test
    void anUnknownFollowerHasNoEndOffset() {
        PartitionStatus standing = standing(6, 5);
        assertThat(LeaderStatusHistory.endOf(standing, 2)).isEqualTo(4);
        assertThat(LeaderStatusHistory.endOf(standing, 3)).isEqualTo(-1);
    }

    private static PartitionStatus standing(long endOffset, long highWatermark) {
        return new PartitionStatus(
                1, endOffset, endOffset, highWatermark, List.of(new Follower(2, 4)));
    }
}
