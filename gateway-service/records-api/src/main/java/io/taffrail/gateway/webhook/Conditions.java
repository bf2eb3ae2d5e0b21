package io.taffrail.gateway.webhook;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.webhook.WebhookStatus.State;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Retries;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines from the current metadata and permissions whether and how a webhook may deliver.
 * Thread-safe.
 */
final class Conditions {

    private record Derived(
            MetadataImage image,
            Retries retries,
            boolean isPaused,
            List<Webhook.Secret> secrets,
            CallResult<List<String>> filter,
            double rateLimit) {}

    private final Webhook webhook;
    private final Supplier<MetadataImage> images;
    private final CallerAccess creator;
    private final Creator identity;
    private final Supplier<Unauthenticated> policy;
    private final ReadPermission permission;
    private final @Nullable String notAllowed;
    private volatile Derived derived;

    Conditions(
            Webhook webhook,
            Supplier<MetadataImage> images,
            CallerPermissions permissions,
            Supplier<Unauthenticated> policy,
            AllowList targets) {
        this.webhook = webhook;
        this.images = images;
        this.policy = policy;
        this.identity = new Creator(webhook.creator(), webhook.authorizedMs());
        this.creator = permissions.of(identity.runsAs(policy.get()), Credential.LASTING, null);
        this.permission =
                new ReadPermission(creator, List.of(webhook.id().topic()), webhook.id().group());
        this.notAllowed =
                webhook.hasTargets()
                        ? null
                        : targets.violation(new UrlTemplate(webhook.url()).sample());
        this.derived = derive(images.get());
    }

    private Derived derive(MetadataImage image) {
        var configs = EffectiveConfigs.ofCluster(image);
        String group = webhook.id().group();
        return new Derived(
                image,
                Retries.of(configs, group),
                Boolean.parseBoolean(ShareConfigs.value(configs, group, ShareConfigs.PAUSED))
                        || MirrorConfigs.awaitsPromotion(image, webhook.id())
                        || PassiveMode.rejection(image, webhook.id().topic()) != null,
                image.access().webhooks().getOrDefault(webhook.id(), webhook).secrets(),
                QueueOptions.conditionsOf(image, group),
                QueueOptions.rateLimitOf(image, group));
    }

    private Derived now() {
        MetadataImage image = images.get();
        Derived known = derived;
        if (known.image != image) {
            known = derive(image);
            derived = known;
        }
        return known;
    }

    boolean isPaused() {
        return now().isPaused;
    }

    Retries retries() {
        return now().retries;
    }

    CallResult<List<String>> filter() {
        return now().filter;
    }

    double rateLimit() {
        return now().rateLimit;
    }

    List<Webhook.Secret> secrets() {
        return now().secrets;
    }

    /** Why no record may be sent now, or null. */
    @Nullable WebhookStatus blockingStatus() {
        if (notAllowed != null) {
            return new WebhookStatus(State.BLOCKED, notAllowed);
        }
        String invalid = identity.rejection(policy.get(), images.get().access());
        if (invalid != null) {
            return new WebhookStatus(State.BLOCKED, invalid + ": send PUT again as another user");
        }
        Rejection denied = permission.rejection();
        if (denied != null) {
            return new WebhookStatus(State.BLOCKED, denied.message());
        }
        Derived now = now();
        if (now.image.topic(webhook.id().topic()) == null) {
            return new WebhookStatus(
                    State.BLOCKED,
                    "topic %s does not exist: create it, or delete the webhook"
                            .formatted(webhook.id().topic()));
        }
        if (now.filter instanceof CallResult.Failure<?>(Rejection why)) {
            return new WebhookStatus(State.BLOCKED, why.message());
        }
        return now.isPaused ? new WebhookStatus(State.PAUSED, null) : null;
    }

    boolean isOverQuota() {
        return creator.waitMs(QuotaKey.CONSUMER_BYTE_RATE) > 0;
    }

    void countSent(int bytes) {
        permission.recordRead(bytes);
    }
}
