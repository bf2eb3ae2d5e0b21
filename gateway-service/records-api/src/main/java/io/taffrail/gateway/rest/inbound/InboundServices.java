package io.taffrail.gateway.rest.inbound;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that a gateway's inbound endpoints share.
 *
 * @param onResult called after each request, on its thread
 */
public record InboundServices(
        int nodeId,
        ClusterMetadata metadata,
        Accounts accounts,
        AuthorizedClients clients,
        WritePipeline pipeline,
        CallerPermissions permissions,
        Supplier<Unauthenticated> unauthenticated,
        Clock clock,
        Consumer<InboundResult.Outcome> onResult) {

    /** The permissions with which the endpoint writes. */
    CallerAccess creator(InboundEndpoint endpoint) {
        return permissions.of(
                endpoint.creator().runsAs(unauthenticated.get()), Credential.LASTING, null);
    }

    /** Why the endpoint cannot store a verified request now, with the remedy; or null. */
    @Nullable String obstacle(InboundEndpoint endpoint, CallerAccess creator) {
        MetadataImage image = metadata.image();
        String topic = endpoint.id().topic();
        if (PassiveMode.rejection(image, topic) instanceof Rejection passive) {
            return passive.message();
        }
        if (endpoint.isPaused()) {
            return "the endpoint is paused%s: to resume it, run `taffrail inbound set %s %s -c paused=false`"
                    .formatted(
                            endpoint.isPausedForStandby() ? " for the promotion of a standby" : "",
                            topic,
                            endpoint.id().name());
        }
        String denial = denial(endpoint, creator, image);
        if (denial != null) {
            return denial;
        }
        if (image.topic(topic) == null) {
            return "topic %s does not exist: create it, or delete the endpoint".formatted(topic);
        }
        return MirrorConfigs.writeRejection(image, topic) instanceof Rejection why
                ? why.message()
                : null;
    }

    /**
     * The endpoints that reject events only because their creator can no longer write. An operator
     * intends the other obstacles: a pause, a deleted topic and a standby.
     */
    public List<InboundEndpoint.Id> blocked() {
        MetadataImage image = metadata.image();
        return image.access().inbound().values().stream()
                .filter(each ->
                        !each.isPaused()
                                && image.topic(each.id().topic()) != null
                                && MirrorConfigs.writeRejection(image, each.id().topic()) == null
                                && denial(each, creator(each), image) != null)
                .map(InboundEndpoint::id)
                .toList();
    }

    /** Whether an operator intends its rejections, or they have an alert of their own. */
    boolean isRejectionKnown(InboundEndpoint endpoint) {
        MetadataImage image = metadata.image();
        return endpoint.isPaused()
                || PassiveMode.isOn(image)
                || MirrorConfigs.isMirrored(image, endpoint.id().topic())
                || denial(endpoint, creator(endpoint), image) != null;
    }

    private @Nullable String denial(
            InboundEndpoint endpoint, CallerAccess creator, MetadataImage image) {
        String topic = endpoint.id().topic();
        String invalid = endpoint.creator().rejection(unauthenticated.get(), image.access());
        if (invalid != null) {
            return invalid
                    + ": run `taffrail inbound set %s %s` as another user"
                            .formatted(topic, endpoint.id().name());
        }
        Rejection denied = creator.rejection(Operation.WRITE, ResourceKind.TOPIC, topic);
        return denied == null ? null : denied.message();
    }

    List<Webhook.Secret> activeSecrets(InboundEndpoint endpoint) {
        return WebhookSecrets.active(endpoint.secrets(), clock.nowMs());
    }
}
