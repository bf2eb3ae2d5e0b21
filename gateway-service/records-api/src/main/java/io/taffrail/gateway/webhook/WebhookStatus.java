package io.taffrail.gateway.webhook;

import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The delivery status of a webhook, as known to its gateway.
 *
 * @param problem why records are not being delivered, or the failure of the latest request
 * @param failing the record that it has retried longest
 */
public record WebhookStatus(
        State state, @Nullable String problem, FailingRecords.@Nullable Failing failing) {

    private static final long REPORTED_AFTER_MS = 3_600_000;

    WebhookStatus(State state, @Nullable String problem) {
        this(state, problem, null);
    }

    public enum State {
        ACTIVE,
        /** Slowed down, because the endpoint is unavailable. The name is part of the API. */
        PROBING,
        PAUSED,
        BLOCKED;

        /** The name in responses and metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Omits why it is blocked, which can name a user. */
    Optional<Notice> notice(Webhook.Id id, long nowMs) {
        String subject = "Webhook %s of topic %s".formatted(id.name(), id.topic());
        String path = id.topic() + "/" + id.name();
        if (state == State.BLOCKED) {
            return Optional.of(
                    new Notice(
                            "webhook-blocked/" + path,
                            nowMs,
                            "webhook_blocked",
                            id.group(),
                            subject + " is blocked",
                            "It sends nothing, and retention can delete its records.",
                            "Run taffrail webhook describe %s %s to see why."
                                    .formatted(id.topic(), id.name())));
        }
        if (failing == null || nowMs - failing.sinceMs() < REPORTED_AFTER_MS) {
            return Optional.empty();
        }
        WebhookRecordId record = failing.record();
        return Optional.of(
                new Notice(
                        "webhook-failing/" + path,
                        nowMs,
                        "webhook_failing",
                        id.group(),
                        "%s has retried offset %d of partition %d for over an hour"
                                .formatted(subject, record.offset(), record.partition()),
                        "Later records of its key wait. Last attempt: " + failing.problem() + ".",
                        "Repair the receiver, or move the record to the dead letters with taffrail webhook skip %s %s %d %d."
                                .formatted(
                                        id.topic(),
                                        id.name(),
                                        record.partition(),
                                        record.offset())));
    }
}
