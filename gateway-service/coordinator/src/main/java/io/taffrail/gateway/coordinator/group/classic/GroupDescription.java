package io.taffrail.gateway.coordinator.group.classic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The description of a classic group.
 *
 * @param state Kafka's state name
 * @param protocolType empty in a group that never had members
 * @param protocolName empty unless the group is stable
 */
public record GroupDescription(
        String state, String protocolType, String protocolName, List<Described> members) {

    /**
     * @param metadata empty unless the group is stable, because until then the member's protocol is
     *     undecided
     */
    public record Described(
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            OpaqueBytes metadata,
            OpaqueBytes assignment) {}
}
