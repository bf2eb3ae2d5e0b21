package io.taffrail.controller.quorum;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects voters whose log is shorter than the leader's match index for them. A voter must always
 * have the entries counted for it earlier, so one that later reports fewer has lost them or never
 * had them. A voter is only reported after two consecutive audits in the same term, because a
 * single response may come from a log that is still opening, or reach a deposed leader.
 */
final class LaggingVoters {

    /** The minimum time between findings, because a leadership transfer briefly blocks changes. */
    static final long PAUSE_MS = 60_000;

    private long term;
    private Set<Integer> previouslyLagging = Set.of();
    private boolean hasFound;
    private long foundMs;

    /**
     * A voter's response.
     *
     * @param counted the last entry that the leader counted for it before the query
     * @param reported the last entry that it reports
     */
    record VoterResponse(int id, LogEnd counted, LogEnd reported) {
        boolean isLagging() {
            return !reported.mayContain(counted);
        }
    }

    /**
     * @param voters the lagging voters; at least one
     * @param successors the voters that have every entry counted for them, and can take over as
     *     leader
     */
    record Finding(List<VoterResponse> voters, Set<Integer> successors) {
        Finding {
            voters = List.copyOf(voters);
            successors = Set.copyOf(successors);
        }
    }

    /**
     * @param term the term in which the leader queried the voters
     * @param responses the responses received; a voter that did not respond does not count as
     *     lagging
     * @param nowMs from a monotonic clock
     * @return the finding to act on, if any
     */
    Optional<Finding> check(long term, List<VoterResponse> responses, long nowMs) {
        Set<Integer> previous = term == this.term ? previouslyLagging : Set.of();
        this.term = term;
        previouslyLagging = ids(responses.stream().filter(VoterResponse::isLagging).toList());
        List<VoterResponse> twice =
                responses.stream()
                        .filter(response ->
                                response.isLagging() && previous.contains(response.id()))
                        .toList();
        boolean isTooSoon = hasFound && nowMs - foundMs < PAUSE_MS;
        if (twice.isEmpty() || isTooSoon) {
            return Optional.empty();
        }
        hasFound = true;
        foundMs = nowMs;
        return Optional.of(
                new Finding(
                        twice,
                        ids(
                                responses.stream()
                                        .filter(response -> !response.isLagging())
                                        .toList())));
    }

    private static Set<Integer> ids(List<VoterResponse> responses) {
        return responses.stream().map(VoterResponse::id).collect(Collectors.toUnmodifiableSet());
    }
}
