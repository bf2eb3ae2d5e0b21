package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.classic.OfferedProtocol;
import java.util.List;

/**
 * The additional state of a member that uses the classic protocol in a KIP-848 group.
 *
 * @param sessionTimeoutMs its own timeout, whereas other members use the coordinator's
 * @param protocols its supported protocols, in order of preference; at least one
 */
public record ClassicMemberState(int sessionTimeoutMs, List<OfferedProtocol> protocols) {

    public ClassicMemberState {
        if (protocols.isEmpty()) {
            throw new IllegalArgumentException("a classic member supports no protocol");
        }
        protocols = List.copyOf(protocols);
    }

    /** The protocol with which it interprets its assignment. */
    public OfferedProtocol preferred() {
        return protocols.getFirst();
    }

    boolean offers(String protocolName) {
        return protocols.stream().anyMatch(offered -> offered.name().equals(protocolName));
    }
}
