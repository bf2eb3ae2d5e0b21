package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.link.LeaderSource.FetchTarget;
import io.taffrail.broker.link.LeaderSource.Round;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ReplicaPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The requests of a follower with many partitions, of which few change (KIP-227). */
class FollowerSessionTest {

    private static final PartitionId FIRST = new PartitionId("orders", new UUID(0, 1), 0);
    private static final PartitionId SECOND = new PartitionId("orders", new UUID(0, 1), 1);

    private final FollowerSession session = new FollowerSession();

    @Test
    void theFirstRequestListsAllPartitionsAndTheNextOnlyChanges() {
        var all = Map.of(FIRST, at(10), SECOND, at(20));
        assertThat(said(new Round(all, Set.of(), all))).containsOnly("0@10", "1@20");
        respond(7);
        var after = Map.of(FIRST, at(11), SECOND, at(20));
        assertThat(said(new Round(Map.of(FIRST, at(11)), Set.of(), after))).containsOnly("0@11");
    }

    @Test
    void anUnchangedPositionIsNotResent() {
        var all = Map.of(FIRST, at(10));
        said(new Round(all, Set.of(), all));
        respond(7);
        assertThat(said(new Round(all, Set.of(), all))).isEmpty();
    }

    @Test
    void aPausedPartitionIsForgottenAndResentWhenItResumes() {
        var all = Map.of(FIRST, at(10), SECOND, at(20));
        said(new Round(all, Set.of(), all));
        respond(7);
        var request = request(new Round(Map.of(), Set.of(SECOND), Map.of(FIRST, at(10))));
        assertThat(request.forgottenTopicsData().getFirst().partitions()).containsExactly(1);
        respond(7);
        assertThat(said(new Round(Map.of(SECOND, at(20)), Set.of(), all))).containsOnly("1@20");
    }

    @Test
    void afterALostResponseAllPartitionsAreResentWithTheSameSessionId() {
        var all = Map.of(FIRST, at(10), SECOND, at(20));
        said(new Round(all, Set.of(), all));
        respond(7);
        session.reset();
        var request = request(new Round(Map.of(), Set.of(), all));
        assertThat(request.sessionId()).isEqualTo(7);
        assertThat(request.sessionEpoch()).isZero();
        assertThat(words(request)).containsOnly("0@10", "1@20");
    }

    @Test
    void aSessionThatTheLeaderHasDroppedIsRecreated() {
        var all = Map.of(FIRST, at(10));
        said(new Round(all, Set.of(), all));
        respond(7);
        boolean holds =
                session.accept(
                        new FetchResponseData()
                                .setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
        assertThat(holds).isFalse();
        var request = request(new Round(Map.of(), Set.of(), all));
        assertThat(request.sessionId()).isZero();
        assertThat(words(request)).containsOnly("0@10");
    }

    private void respond(int sessionId) {
        assertThat(session.accept(new FetchResponseData().setSessionId(sessionId))).isTrue();
    }

    private List<String> said(Round round) {
        return words(request(round));
    }

    private FetchRequestData request(Round round) {
        var request = new FetchRequestData();
        session.fill(request, round, 1_000);
        return request;
    }

    private static List<String> words(FetchRequestData request) {
        var words = new ArrayList<String>();
        request.topics()
                .forEach(topic ->
                        topic.partitions()
                                .forEach(each ->
                                        words.add(each.partition() + "@" + each.fetchOffset())));
        return words;
    }

    private static FetchTarget at(long offset) {
        return new FetchTarget(3, new ReplicaPosition(offset, 3, 0));
    }
}
