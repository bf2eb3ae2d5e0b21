package io.taffrail.controller.quorum;

import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries other controllers for their voters, which may have changed while this one was down. */
public final class ReportedVoters {

    private ReportedVoters() {}

    /** The voters that any of these controllers reports. Blocks. */
    public static List<QuorumConfig.Peer> of(
            List<QuorumConfig.Peer> others, @Nullable QuorumKeys keys) throws IOException {
        try (var probe = new PeerProbe(others, keys)) {
            return others.stream()
                    .map(peer -> probe.probe(peer.id()))
                    .filter(PeerProbe.Established.class::isInstance)
                    .flatMap(found -> ((PeerProbe.Established) found).members().stream())
                    .distinct()
                    .toList();
        }
    }
}
