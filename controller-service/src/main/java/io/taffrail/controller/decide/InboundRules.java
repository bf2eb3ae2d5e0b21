package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.kernel.access.AccessChange.ChangeInbound;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Prevents concurrent changes to an inbound endpoint from overwriting each other. Gateways validate
 * the endpoint itself.
 */
final class InboundRules {

    private InboundRules() {}

    /** The level that the command's endpoints need, or 0. */
    static short levelNeeded(ControllerCommand command) {
        return switch (command) {
            case ChangeAccess(ChangeInbound change) -> levelOf(change.endpoint());
            case ImportMetadata imported ->
                    (short)
                            imported.events().stream()
                                    .mapToInt(event ->
                                            event instanceof InboundChanged changed
                                                    ? levelOf(changed.endpoint())
                                                    : 0)
                                    .max()
                                    .orElse(0);
            default -> 0;
        };
    }

    private static short levelOf(@Nullable InboundEndpoint endpoint) {
        return endpoint == null ? RulesLevels.INBOUND : endpoint.level();
    }

    static Decision<MetadataEvent, CommandReply> change(AccessImage access, ChangeInbound command) {
        InboundEndpoint current = access.inbound().get(command.id());
        if (Objects.equals(current, command.endpoint())) {
            return Decision.unchanged(new Accepted());
        }
        if (!Objects.equals(current == null ? null : current.revision(), command.replaces())) {
            return Decision.unchanged(
                    Rejected.because(
                            ErrorCode.ILLEGAL_GENERATION,
                            "another request has just changed %s: check it, and retry",
                            command.id()));
        }
        if (current == null && access.inbound().size() >= InboundEndpoint.COUNT_MAX) {
            return Decision.unchanged(
                    Rejected.because(
                            ErrorCode.POLICY_VIOLATION,
                            "the cluster has reached its limit of %d inbound endpoints: delete one first",
                            InboundEndpoint.COUNT_MAX));
        }
        return new Decision<>(
                List.of(new InboundChanged(command.id(), command.endpoint())), new Accepted());
    }
}
