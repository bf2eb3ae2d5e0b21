package io.taffrail.gateway.inbound;

import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides from one gateway's requests whether an endpoint loses its sender's events. Thread-safe,
 * without I/O.
 */
public final class EndpointHealth {

    /** A single wrong signature can be anyone's. */
    private static final int WRONG_SECRETS_MIN = 3;

    private static final int LOST_MAX = 20;
    private static final long NEVER = -1;

    /** The rejected deliveries that no retry will store, by their ids. */
    private final SequencedMap<String, InboundResult> lost = new LinkedHashMap<>();

    private @Nullable InboundResult postponed;
    private long storedMs = NEVER;
    private long verifiedMs = NEVER;

    private List<String> secrets = List.of();
    private long secretsChangedMs = NEVER;
    private String usedSecret = "";
    private int wrongSecrets;
    private long wrongSecretMs = NEVER;

    /**
     * The end of an overlap is a change too, unless the sender has switched. The first secret is
     * none, because nothing has worked yet.
     */
    public synchronized void follow(List<Webhook.Secret> active, long nowMs) {
        List<String> texts = active.stream().map(Webhook.Secret::text).toList();
        boolean hasSwitched = secrets.containsAll(texts) && texts.contains(usedSecret);
        if (!secrets.isEmpty() && !texts.equals(secrets) && !hasSwitched) {
            secretsChangedMs = nowMs;
            wrongSecrets = 0;
        }
        secrets = texts;
    }

    public synchronized void onVerified(String secret, long nowMs) {
        usedSecret = secret;
        verifiedMs = nowMs;
        secretsChangedMs = NEVER;
    }

    public synchronized void onWrongSecret(long nowMs) {
        wrongSecrets = Math.min(WRONG_SECRETS_MIN, wrongSecrets + 1);
        wrongSecretMs = nowMs;
    }

    public synchronized void onStored(InboundResult result) {
        storedMs = result.timeMs();
        postponed = null;
        if (result.deliveryId() instanceof String id) {
            lost.remove(id);
        }
    }

    /**
     * @param isRetried whether the sender will repeat the authentic delivery, and that can succeed
     */
    public synchronized void onRejected(InboundResult result, boolean isRetried) {
        if (isRetried) {
            postponed = result;
            return;
        }
        lost.putLast(Objects.requireNonNullElse(result.deliveryId(), ""), result);
        if (lost.size() > LOST_MAX) {
            lost.pollFirstEntry();
        }
    }

    /** A success here also ends the problem of another gateway. */
    public synchronized List<Notice> notices(InboundEndpoint.Id id, long nowMs) {
        String path = id.topic() + "/" + id.name();
        List<Notice> notices = new ArrayList<>();
        lost.values().removeIf(each -> nowMs - each.timeMs() > Notice.KEPT_MS);
        if (!lost.isEmpty()) {
            notices.add(
                    rejection(
                            "inbound-lost/" + path,
                            id,
                            lost.lastEntry().getValue(),
                            "The event is missing until you remove the cause and redeliver it."));
        }
        if (postponed != null && nowMs - postponed.timeMs() <= Notice.KEPT_MS) {
            notices.add(
                    rejection(
                            "inbound-rejected/" + path,
                            id,
                            postponed,
                            "No later event is stored, and the sender retries only for a while."));
        } else if (storedMs != NEVER) {
            notices.add(Notice.ended("inbound-rejected/" + path, storedMs));
        }
        if (secretsChangedMs != NEVER
                && wrongSecrets == WRONG_SECRETS_MIN
                && nowMs - wrongSecretMs <= Notice.KEPT_MS) {
            notices.add(
                    new Notice(
                            "inbound-unverified/" + path,
                            secretsChangedMs,
                            "inbound_unverified",
                            id.topic(),
                            "Inbound endpoint %s of topic %s has verified no delivery since its secret changed"
                                    .formatted(id.name(), id.topic()),
                            "Its events are rejected with status 401.",
                            "Give the sender and the endpoint the same secret, and redeliver the failed events."));
        } else if (verifiedMs != NEVER) {
            notices.add(Notice.ended("inbound-unverified/" + path, verifiedMs));
        }
        return notices;
    }

    /** Omits the reason, which can name a user or quote the event. */
    private static Notice rejection(
            String noticeId, InboundEndpoint.Id id, InboundResult result, String effect) {
        return new Notice(
                noticeId,
                result.timeMs(),
                "inbound_rejected",
                id.topic(),
                "Inbound endpoint %s of topic %s rejected %s with status %d"
                        .formatted(
                                id.name(),
                                id.topic(),
                                result.deliveryId() == null
                                        ? "a delivery"
                                        : "delivery " + result.deliveryId(),
                                result.status()),
                effect,
                "Run taffrail inbound results %s %s to see why.".formatted(id.topic(), id.name()));
    }
}
