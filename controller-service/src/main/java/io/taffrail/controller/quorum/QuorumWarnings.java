package io.taffrail.controller.quorum;

import io.taffrail.protocol.security.QuorumKeys;
import io.taffrail.protocol.server.NetworkWarning;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs quorum settings that do not have the effect that an operator may expect. */
final class QuorumWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumWarnings.class);

    private QuorumWarnings() {}

    static void warnOfOpenListener(QuorumConfig config) {
        QuorumKeys keys = config.keys();
        if (keys != null && !keys.isTransition()) {
            return;
        }
        config.peers().stream()
                .filter(peer -> !config.isAlone() && peer.id() == config.nodeId())
                .map(self ->
                        NetworkWarning.of(
                                "QUORUM",
                                self.host(),
                                self.port(),
                                "impersonate a controller and change the cluster's metadata"))
                .filter(Objects::nonNull)
                .forEach(LOG::warn);
    }

    /** The log determines the voters, so listing another peer does not add one. */
    static void warnOfNonVoters(QuorumConfig config, QuorumStatus status) {
        List<Integer> voters = status.voters().stream().map(QuorumStatus.Voter::id).toList();
        config.peers().stream()
                .filter(peer -> !config.isJoinable() && !voters.contains(peer.id()))
                .forEach(peer ->
                        LOG.warn(
                                "controller {} is in taffrail.controller.peers, but the voters are {}: start it and run `taffrail controller add {}`, or remove it from the list",
                                peer.id(),
                                voters,
                                peer.encode()));
    }
}
