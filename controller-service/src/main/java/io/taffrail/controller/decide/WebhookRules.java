package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prevents concurrent changes to a webhook from overwriting each other. Gateways validate the
 * webhook itself.
 */
final class WebhookRules {

    /** A cluster that ignored them would deliver other records than the original. */
    private static final Set<String> SETTINGS =
            Set.of(ShareConfigs.FILTER, ShareConfigs.RATE_LIMIT, ShareConfigs.KEY_BACKLOGS);

    private WebhookRules() {}

    /** The level that the command's webhooks and imported settings need beyond its own, or 0. */
    static short levelNeeded(ControllerCommand command) {
        boolean isNewer =
                switch (command) {
                    case ChangeAccess(ChangeWebhook change) -> isNewer(change.webhook());
                    case ImportMetadata imported ->
                            imported.events().stream().anyMatch(WebhookRules::isNewer);
                    default -> false;
                };
        return isNewer ? RulesLevels.TARGETS : 0;
    }

    private static boolean isNewer(MetadataEvent event) {
        return switch (event) {
            case WebhookChanged changed -> isNewer(changed.webhook());
            case ConfigChanged changed ->
                    changed.value() != null && SETTINGS.contains(changed.key());
            default -> false;
        };
    }

    private static boolean isNewer(@Nullable Webhook webhook) {
        return webhook != null && !webhook.isPlain();
    }

    static Decision<MetadataEvent, CommandReply> change(AccessImage access, ChangeWebhook command) {
        Webhook current = access.webhooks().get(command.id());
        if (Objects.equals(current, command.webhook())) {
            return Decision.unchanged(new Accepted());
        }
        if (!Objects.equals(current == null ? null : current.revision(), command.replaces())) {
            return Decision.unchanged(
                    Rejected.because(
                            ErrorCode.ILLEGAL_GENERATION,
                            "another request has just changed %s: check it, and retry",
                            command.id()));
        }
        if (current == null && access.webhooks().size() >= Webhook.COUNT_MAX) {
            return Decision.unchanged(
                    Rejected.because(
                            ErrorCode.POLICY_VIOLATION,
                            "the cluster has reached its limit of %d webhooks: delete one, or serve many receivers with one webhook that has a target for each key",
                            Webhook.COUNT_MAX));
        }
        return new Decision<>(
                List.of(new WebhookChanged(command.id(), command.webhook())), new Accepted());
    }
}
