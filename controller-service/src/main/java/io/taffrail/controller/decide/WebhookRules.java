package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import java.util.List;
import java.util.Objects;

/**
 * Prevents concurrent changes to a webhook from overwriting each other. Gateways validate the
 * webhook itself.
 */
final class WebhookRules {

    private WebhookRules() {}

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
                            "the cluster has reached its limit of %d webhooks: delete one first",
                            Webhook.COUNT_MAX));
        }
        return new Decision<>(
                List.of(new WebhookChanged(command.id(), command.webhook())), new Accepted());
    }
}
