package io.taffrail.gateway.alerts;

import io.taffrail.kernel.access.InboundEndpoint;
import java.util.List;

/** Inbound endpoints whose creator can no longer write, as alerts. Deterministic, without I/O. */
public final class InboundAlerts {

    private InboundAlerts() {}

    public static Observation of(List<InboundEndpoint.Id> blocked) {
        return new Observation(blocked.stream().map(InboundAlerts::alert).toList(), _ -> true);
    }

    /** Omits the cause, which names a user. */
    private static Alert alert(InboundEndpoint.Id id) {
        return new Alert(
                "inbound/" + id.topic() + "/" + id.name(),
                "inbound_blocked",
                Alert.WARNING,
                id.topic(),
                "Inbound endpoint %s of topic %s is blocked".formatted(id.name(), id.topic()),
                "Its events are rejected with status 503, and some senders do not retry.",
                "Run taffrail inbound set %s %s as a user who can write to the topic, or restore its creator's permission."
                        .formatted(id.topic(), id.name()));
    }
}
