package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.client.NodeAddress;
import java.util.ArrayList;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaderTurnsTest {

    private final LeaderTurns turns = new LeaderTurns();

    @Test
    void busyLeadersTakeTurnsInEachQueue() {
        assertThat(Stream.of("a", "b", "a", "b", "a", "b", "a").map(group -> group + next(group)))
                .containsExactly("a1", "b1", "a2", "b2", "a3", "b3", "a1");
    }

    @Test
    void aTakeoverIsReportedUntilTheLeadersNextTurn() {
        var leader = new QueueAddress("a", new UUID(1, 1), 1, new NodeAddress("broker", 1));
        assertThat(turns.hasTakenOver(leader, 2)).isFalse();
        turns.take(leader, 2);
        assertThat(turns.hasTakenOver(leader, 3)).isTrue();
        turns.take(leader, 3);
        assertThat(turns.hasTakenOver(leader, 3)).isFalse();
    }

    private int next(String group) {
        var leaders =
                new ArrayList<>(
                        Stream.of(1, 2, 3)
                                .map(id ->
                                        new QueueAddress(
                                                group,
                                                new UUID(1, 1),
                                                id,
                                                new NodeAddress("broker", id)))
                                .toList());
        turns.sort(leaders);
        turns.take(leaders.getFirst(), 1);
        return leaders.getFirst().leaderId();
    }
}
