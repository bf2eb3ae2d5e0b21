package io.taffrail.broker.queue.state;

import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Retries;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one share group.
 *
 * @param offsetReset null unless the group sets it
 * @param deadLetterTopic empty for none
 * @param rateLimit in records per second and topic; 0 for none
 */
public record QueueSettings(
        long lockMs,
        int deliveryLimit,
        int locksMax,
        int waitingMax,
        @Nullable String offsetReset,
        boolean isReadCommitted,
        boolean allowsRenew,
        long backoffMs,
        long backoffMaxMs,
        long delayMs,
        boolean isOrdered,
        boolean isPaused,
        String deadLetterTopic,
        boolean copiesRecords,
        boolean hasKeyBacklogs,
        boolean isFiltered,
        double rateLimit) {

    public static QueueSettings of(EffectiveConfigs configs, String group) {
        UnaryOperator<String> value = name -> ShareConfigs.value(configs, group, name);
        boolean hasReset =
                !configs.groupValue(group, GroupConfigs.key(ShareConfigs.OFFSET_RESET)).isDefault();
        boolean hasTopic =
                !configs.groupValue(group, GroupConfigs.key(ShareConfigs.DEAD_LETTER_TOPIC))
                        .isDefault();
        return new QueueSettings(
                ShareConfigs.value(configs, group, ShareConfigs.LOCK_DURATION),
                Retries.of(configs, group).extendedAttemptsMax(),
                ShareConfigs.value(configs, group, ShareConfigs.MAX_LOCKS),
                Integer.parseInt(value.apply(ShareConfigs.MAX_WAITING_RECORDS)),
                hasReset ? value.apply(ShareConfigs.OFFSET_RESET) : null,
                value.apply(ShareConfigs.ISOLATION_LEVEL).equals("read_committed"),
                Boolean.parseBoolean(value.apply(ShareConfigs.RENEW_ENABLE)),
                Long.parseLong(value.apply(ShareConfigs.RETRY_BACKOFF_MS)),
                Long.parseLong(value.apply(ShareConfigs.RETRY_BACKOFF_MAX_MS)),
                Long.parseLong(value.apply(ShareConfigs.DELIVERY_DELAY_MS)),
                value.apply(ShareConfigs.ORDERING).equals("key"),
                Boolean.parseBoolean(value.apply(ShareConfigs.PAUSED)),
                value.apply(ShareConfigs.DEAD_LETTER_TOPIC),
                hasTopic && Boolean.parseBoolean(value.apply(ShareConfigs.DEAD_LETTER_COPY)),
                Boolean.parseBoolean(value.apply(ShareConfigs.KEY_BACKLOGS)),
                !value.apply(ShareConfigs.FILTER).isEmpty(),
                // A webhook's gateway paces the requests themselves.
                Webhook.Id.isGroup(group)
                        ? 0
                        : Double.parseDouble(value.apply(ShareConfigs.RATE_LIMIT)));
    }

    /**
     * The backoff after that many deliveries. Up to 20% jitter is derived from the offset; it is
     * the same for 64 consecutive records, so that they are stored as one run.
     */
    long retryDelayMs(int deliveries, long offset) {
        long limitMs = Math.max(backoffMs, backoffMaxMs);
        long waitMs = new Backoff(backoffMs, limitMs).delayMs(deliveries);
        long jitter = (offset / 64 * 0x9E3779B97F4A7C15L) >>> 54;
        return Math.min(limitMs, waitMs + waitMs * jitter / (5 * 1024));
    }
}
