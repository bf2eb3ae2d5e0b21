package io.taffrail.controller.quorum;

import io.taffrail.controller.quorum.LaggingVoters.Finding;
import io.taffrail.controller.quorum.LaggingVoters.VoterResponse;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the other voters' log ends with the leader's match indexes every few seconds, on a
 * separate thread. A Ratis leader never resends entries that it counts as replicated, so a voter
 * that lacks them never catches up. This happens if the voter's directory was replaced with an
 * older copy, or the match index is wrong. The leader then transfers leadership, because its
 * successor starts with new match indexes and sends the missing entries.
 */
final class VoterAudit implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VoterAudit.class);

    /**
     * Ratis sends nothing for up to 5 s to a voter that lacks entries, so the voter has nothing to
     * respond to.
     */
    private static final long RECENT_RESPONSE_MS = 10_000;

    private final QuorumConfig config;
    private final RaftServer server;
    private final LeadershipTransfer transfer;
    private final Clock clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    // Owned by the thread.
    private final LaggingVoters laggingVoters = new LaggingVoters();

    /**
     * @param server started, with or without a log
     */
    VoterAudit(QuorumConfig config, RaftServer server, LeadershipTransfer transfer, Clock clock) {
        this.config = config;
        this.server = server;
        this.transfer = transfer;
        this.clock = clock;
        this.thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("controller-" + config.nodeId() + "-audits")
                        .unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!closed.await(config.auditMs(), TimeUnit.MILLISECONDS)) {
                try {
                    audit();
                } catch (IOException | RuntimeException e) {
                    LOG.debug("the voter audit failed this time", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void audit() throws IOException {
        RaftServer.Division division = server.getDivision(RatisNames.GROUP);
        if (!division.getInfo().isLeaderReady()) {
            return;
        }
        QuorumStatus counted = RatisStatus.of(config, division);
        List<VoterResponse> responses = query(counted, division);
        boolean isStillLeader =
                division.getInfo().isLeaderReady()
                        && division.getInfo().getCurrentTerm() == counted.term();
        if (isStillLeader && closed.getCount() > 0) {
            laggingVoters
                    .check(counted.term(), responses, clock.nanoTime() / 1_000_000)
                    .ifPresent(this::act);
        }
    }

    private List<VoterResponse> query(QuorumStatus counted, RaftServer.Division division)
            throws IOException {
        List<QuorumStatus.Voter> voters =
                counted.voters().stream().filter(this::shouldQuery).toList();
        var responses = new ArrayList<VoterResponse>();
        if (voters.isEmpty()) {
            return responses;
        }
        try (var probe =
                new PeerProbe(
                        voters.stream().map(LeadershipTransfer::peer).toList(), config.keys())) {
            for (QuorumStatus.Voter voter : voters) {
                var entry = new LogEnd(term(division, voter.lastIndex()), voter.lastIndex());
                probe.logEnd(voter.id())
                        .ifPresent(end -> responses.add(new VoterResponse(voter.id(), entry, end)));
            }
        }
        return responses;
    }

    private boolean shouldQuery(QuorumStatus.Voter voter) {
        return voter.id() != config.nodeId()
                && voter.lastIndex() != QuorumStatus.UNKNOWN
                && voter.silentMs() != QuorumStatus.UNKNOWN
                && voter.silentMs() <= RECENT_RESPONSE_MS;
    }

    /** 0 for an entry that a snapshot has replaced. */
    private static long term(RaftServer.Division division, long index) {
        TermIndex entry = division.getRaftLog().getTermIndex(index);
        return entry == null ? 0 : entry.getTerm();
    }

    private void act(Finding finding) {
        boolean hasSuccessor = !finding.successors().isEmpty();
        LOG.error(
                "{}. Its directory may have been replaced with an older copy, which is unsafe: delete a"
                        + " controller's directory instead, so that it rejoins empty (decision 12). Controller {} {}",
                finding.voters().stream()
                        .map(VoterAudit::describe)
                        .collect(Collectors.joining(". ")),
                config.nodeId(),
                hasSuccessor
                        ? "is transferring leadership, and the next leader will send the missing entries"
                        : "remains the leader, because no other voter is known to have all entries: restart the"
                                + " others, and it will transfer leadership to one of them");
        if (hasSuccessor) {
            handOver(finding);
        }
    }

    private static String describe(VoterResponse voter) {
        return "controller %d is recorded as having entry %s, but its log ends at entry %s"
                .formatted(voter.id(), voter.counted(), voter.reported());
    }

    private void handOver(Finding finding) {
        try {
            transfer.handOver(voter -> finding.successors().contains(voter.id()));
        } catch (IOException e) {
            LOG.warn(
                    "controller {} did not see any of {} take over ({}): if it remains the leader, it may retry"
                            + " in {} s",
                    config.nodeId(),
                    finding.successors(),
                    e.getMessage(),
                    LaggingVoters.PAUSE_MS / 1_000);
        }
    }

    /** Does not wait for a pending response. */
    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
