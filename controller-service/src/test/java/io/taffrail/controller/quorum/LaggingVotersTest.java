package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.quorum.LaggingVoters.Finding;
import io.taffrail.controller.quorum.LaggingVoters.VoterResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Controller 1 is the leader, and checks the others. */
class LaggingVotersTest {

    private static final long TERM = 3;
    private static final long EVERY_MS = 5_000;

    private final LaggingVoters shortVoters = new LaggingVoters();
    private long nowMs;

    @Test
    void aVoterWithAtLeastItsCountedEntriesIsNotLagging() {
        assertThat(look(response(2, 50, 50), response(3, 50, 51))).isEmpty();
        assertThat(look(response(2, 60, 60), response(3, 60, 61))).isEmpty();
    }

    @Test
    void aVoterWithFewerEntriesIsLaggingOnlyAtTheSecondCheck() {
        assertThat(look(response(2, 50, 8), whole(3))).isEmpty();

        Finding finding = look(response(2, 50, 9), whole(3)).orElseThrow();

        assertThat(finding.voters()).containsExactly(response(2, 50, 9));
    }

    @Test
    void aVoterThatCaughtUpInBetweenNeedsAnotherCheck() {
        look(response(2, 50, 8));
        look(response(2, 50, 50));

        assertThat(look(response(2, 60, 50))).isEmpty();
        assertThat(look(response(2, 60, 50))).isPresent();
    }

    @Test
    void aVoterThatWasSilentInBetweenNeedsAnotherCheck() {
        look(response(2, 50, 8));
        look();

        assertThat(look(response(2, 50, 8))).isEmpty();
        assertThat(look(response(2, 50, 8))).isPresent();
    }

    @Test
    void anObservationFromAnotherTermDoesNotCount() {
        shortVoters.check(TERM - 1, List.of(response(2, 50, 8)), 0);

        assertThat(look(response(2, 50, 8))).isEmpty();
        assertThat(look(response(2, 50, 8))).isPresent();
    }

    @Test
    void aVoterWithAConflictingEntryIsLaggingAlthoughItsLogIsLonger() {
        var ofTheLeaderBefore =
                new VoterResponse(2, new LogEnd(TERM, 50), new LogEnd(TERM - 1, 70));
        look(ofTheLeaderBefore);

        assertThat(look(ofTheLeaderBefore)).isPresent();
    }

    @Test
    void aTermThatIsNoLongerKnownCountsAgainstNoVoter() {
        var countedInASnapshot = new VoterResponse(2, new LogEnd(0, 50), new LogEnd(TERM - 1, 50));
        look(countedInASnapshot);

        assertThat(look(countedInASnapshot)).isEmpty();
    }

    @Test
    void anEmptyLogIsLagging() {
        var empty = new VoterResponse(2, new LogEnd(TERM, 0), new LogEnd(0, -1));
        look(empty);

        assertThat(look(empty)).isPresent();
    }

    @Test
    void aVoterThatRespondedAndIsCaughtUpMayLeadNext() {
        look(response(2, 50, 8), whole(3), whole(4), whole(5));

        Finding finding = look(response(2, 50, 8), whole(3), response(4, 50, 49)).orElseThrow();

        assertThat(finding.voters()).extracting(VoterResponse::id).containsExactly(2);
        assertThat(finding.successors()).containsExactly(3);
    }

    @Test
    void thereIsNoSuccessorIfAllVotersAreLagging() {
        look(response(2, 50, 8), response(3, 50, 8));

        Finding finding = look(response(2, 50, 8), response(3, 50, 8)).orElseThrow();

        assertThat(finding.voters()).extracting(VoterResponse::id).containsExactly(2, 3);
        assertThat(finding.successors()).isEmpty();
    }

    @Test
    void aFindingIsReportedAtMostOnceAMinute() {
        look(response(2, 50, 8));
        assertThat(look(response(2, 50, 8))).isPresent();
        long againMs = nowMs - EVERY_MS + LaggingVoters.PAUSE_MS;

        while (nowMs < againMs) {
            assertThat(look(response(2, 50, 8))).isEmpty();
        }

        assertThat(look(response(2, 50, 8))).isPresent();
    }

    private Optional<Finding> look(VoterResponse... responses) {
        Optional<Finding> finding = shortVoters.check(TERM, List.of(responses), nowMs);
        nowMs += EVERY_MS;
        return finding;
    }

    private static VoterResponse response(int id, long counted, long has) {
        return new VoterResponse(id, new LogEnd(TERM, counted), new LogEnd(TERM, has));
    }

    private static VoterResponse whole(int id) {
        return response(id, 50, 50);
    }
}
