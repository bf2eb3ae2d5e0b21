package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.kernel.access.Webhook;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a webhook keeps on its gateway while its worker is replaced: its attempts, its log and its
 * targets. Requests leave through it, so that it sees their results. Thread-safe.
 */
public final class Outlet {

    final DeliveryLog log;
    final @Nullable Targets targets;
    private final WebhookServices services;
    private final Supplier<WebhookSender> sender;
    private final TargetAttempts targetAttempts;
    private final AttemptLog attempts;

    /**
     * @param before the outlet that it replaces, or null
     */
    Outlet(
            Webhook webhook,
            WebhookServices services,
            WorkQueue queue,
            Supplier<WebhookSender> sender,
            TargetAttempts targetAttempts,
            @Nullable Outlet before) {
        this.services = services;
        this.sender = sender;
        this.targetAttempts = targetAttempts;
        this.attempts = before == null ? new AttemptLog() : before.attempts;
        this.log = new DeliveryLog(webhook.id(), services);
        this.targets = webhook.hasTargets() ? new Targets(webhook, services, queue, log) : null;
        if (targets != null) {
            log.follow(targets);
        }
    }

    public DeliveryLog log() {
        return log;
    }

    /** Null for a webhook with one URL. */
    public @Nullable Targets targets() {
        return targets;
    }

    /** Sends to the webhook's own URL. Blocks a virtual thread. */
    Attempt send(
            UrlTemplate url,
            List<Webhook.Secret> secrets,
            Map<String, String> headers,
            Message message) {
        Attempt attempt =
                url.of(message) instanceof URI uri
                        ? sender.get()
                                .send(
                                        new WebhookSender.Endpoint(uri, secrets, headers, true),
                                        message)
                        : unsent(
                                message,
                                AttemptOutcome.FAILED,
                                "the URL has {key}, but the record's key is missing, empty, only dots or not text");
        return noted(attempt, null);
    }

    /** Blocks a virtual thread. */
    Attempt send(Target target, Message message) {
        URI url = URI.create(target.url());
        Attempt attempt =
                services.targets().violation(url) instanceof String rejection
                        ? unsent(message, AttemptOutcome.UNREACHABLE, rejection)
                        : sender.get()
                                .send(
                                        new WebhookSender.Endpoint(
                                                url, target.secrets(), target.headers(), false),
                                        message);
        return noted(attempt, target.key());
    }

    private Attempt unsent(Message message, AttemptOutcome outcome, String why) {
        return new Attempt(
                message.id(),
                message.record(),
                services.queues().clock().nowMs(),
                0,
                outcome,
                null,
                why,
                "",
                0);
    }

    private Attempt noted(Attempt attempt, @Nullable String key) {
        // A cancelled request is not a failure of the endpoint.
        if (!Thread.currentThread().isInterrupted()) {
            attempts.add(attempt);
            if (targets != null && key != null) {
                targetAttempts.add(targets, key, attempt);
            }
            services.onAttempt().accept(attempt);
        }
        return attempt;
    }

    /** Newest first. */
    public List<Attempt> attempts() {
        return attempts.newestFirst();
    }

    public List<Attempt> attempts(String key) {
        return targetAttempts.newestFirst(Objects.requireNonNull(targets), key);
    }

    void forgetAttempts() {
        attempts.clear();
        if (targets != null) {
            targetAttempts.forget(targets);
        }
    }

    public void forgetAttempts(String key) {
        targetAttempts.forget(Objects.requireNonNull(targets), key);
    }

    /** Blocks. */
    void close() {
        log.flush();
        if (targets != null) {
            targets.table.close();
            targetAttempts.forget(targets);
        }
    }
}
