package io.taffrail.kernel.runtime;

import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ShareConfigs;

/**
 * The retry schedule of a share group, on which its partition leaders and its gateway must agree.
 *
 * @param attemptsMax the group's delivery count limit
 * @param extendedAttemptsMax the limit that the leader enforces. It is higher only for a webhook
 *     without a limit of its own, which uses the further attempts for errors of its receiver
 */
public record Retries(long backoffMs, long backoffMsMax, int attemptsMax, int extendedAttemptsMax) {

    /**
     * Stored with every new webhook, so these values are no choice of its owner, unless {@link
     * ShareConfigs#EXTENDED_RETRIES} says so.
     */
    public static final Retries WEBHOOK_DEFAULTS = new Retries(5_000, 3_600_000, 10);

    private static final long EXTENDED_MS = 24 * 3_600_000;

    /** The highest delivery count that the settings allow. */
    private static final int ATTEMPTS_MAX = 100;

    public Retries(long backoffMs, long backoffMsMax, int attemptsMax) {
        this(backoffMs, backoffMsMax, attemptsMax, attemptsMax);
    }

    public static Retries of(EffectiveConfigs configs, String group) {
        var stored =
                new Retries(
                        Long.parseLong(
                                ShareConfigs.value(configs, group, ShareConfigs.RETRY_BACKOFF_MS)),
                        Long.parseLong(
                                ShareConfigs.value(
                                        configs, group, ShareConfigs.RETRY_BACKOFF_MAX_MS)),
                        ShareConfigs.value(configs, group, ShareConfigs.DELIVERY_LIMIT));
        return group.startsWith(Webhook.Id.GROUP_PREFIX)
                        && Boolean.parseBoolean(
                                ShareConfigs.value(configs, group, ShareConfigs.EXTENDED_RETRIES))
                ? stored.forWebhook()
                : stored;
    }

    /** Extends the attempts to a day, unless either limit differs from its default. */
    public Retries forWebhook() {
        if (attemptsMax != WEBHOOK_DEFAULTS.attemptsMax
                || backoffMsMax != WEBHOOK_DEFAULTS.backoffMsMax) {
            return this;
        }
        int attempts = 1;
        for (long waitedMs = 0; waitedMs < EXTENDED_MS && attempts < ATTEMPTS_MAX; attempts++) {
            waitedMs += delayMs(attempts);
        }
        return new Retries(backoffMs, backoffMsMax, attemptsMax, Math.max(attemptsMax, attempts));
    }

    /** The delay after that many failed attempts, without jitter. */
    public long delayMs(int attempts) {
        return new Backoff(backoffMs, Math.max(backoffMs, backoffMsMax)).delayMs(attempts);
    }
}
