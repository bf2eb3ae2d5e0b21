package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.group.classic.GroupDescription.Described;
import java.util.List;
import java.util.Objects;

/** Builds the descriptions of classic groups. */
final class ClassicGroupDescriber {

    /** A group that has only committed offsets. */
    static final GroupDescription OF_NO_MEMBERS =
            new GroupDescription(ClassicState.EMPTY.wireName(), "", "", List.of());

    private ClassicGroupDescriber() {}

    static GroupDescription of(ClassicGroup group) {
        String chosen =
                group.is(ClassicState.STABLE)
                        ? Objects.requireNonNullElse(group.protocolName(), "")
                        : "";
        List<Described> members =
                group.members().stream()
                        .map(member ->
                                new Described(
                                        member.id(),
                                        member.instanceId(),
                                        member.clientId(),
                                        member.clientHost(),
                                        chosen.isEmpty()
                                                ? OpaqueBytes.EMPTY
                                                : member.metadata(chosen),
                                        member.assignment()))
                        .toList();
        return new GroupDescription(group.state(), group.protocolType(), chosen, members);
    }
}
