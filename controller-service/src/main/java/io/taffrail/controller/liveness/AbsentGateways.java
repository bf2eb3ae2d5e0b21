package io.taffrail.controller.liveness;

import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Expires the registrations of gateways that were replaced or removed by scaling down. A gateway
 * stores nothing, so it can simply register again.
 */
final class AbsentGateways {

    static final long EXPIRY_MS = 600_000;

    /** When each registration was first seen fenced while another gateway was serving. */
    private Map<NodeImage, Long> absentSinceMs = Map.of();

    /** A new leader has not observed the earlier absences. */
    void begin() {
        absentSinceMs = Map.of();
    }

    /** Nothing expires while all gateways are down, because that is an outage to report. */
    List<ControllerCommand> expired(MetadataImage image, long nowMs) {
        var absent = new HashMap<NodeImage, Long>();
        if (!image.gateways().isEmpty()) {
            for (NodeImage node : image.nodes()) {
                if (node.role() == NodeRole.GATEWAY && node.fenced()) {
                    absent.put(node, absentSinceMs.getOrDefault(node, nowMs));
                }
            }
        }
        absentSinceMs = absent;
        return absent.entrySet().stream()
                .filter(each -> nowMs - each.getValue() >= EXPIRY_MS)
                .map(each -> each.getKey().id())
                .sorted()
                .<ControllerCommand>map(UnregisterNode::new)
                .toList();
    }
}
