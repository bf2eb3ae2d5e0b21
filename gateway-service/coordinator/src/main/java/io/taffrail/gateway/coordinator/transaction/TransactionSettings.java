package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TransactionConfigs;

/**
 * The transaction coordinator's settings, with Kafka's names and defaults.
 *
 * @param timeoutMsMax transaction.max.timeout.ms
 * @param idExpirationMs transactional.id.expiration.ms
 * @param idCheckIntervalMs transaction.remove.expired.transaction.cleanup.interval.ms
 */
public record TransactionSettings(int timeoutMsMax, long idExpirationMs, long idCheckIntervalMs) {

    public static final TransactionSettings DEFAULT =
            new TransactionSettings(900_000, 604_800_000, 3_600_000);

    /** The effective settings of a node. */
    public static TransactionSettings of(EffectiveConfigs configs) {
        return new TransactionSettings(
                configs.brokerInt(TransactionConfigs.TIMEOUT_MS_MAX),
                configs.brokerInt(TransactionConfigs.ID_EXPIRATION_MS),
                configs.brokerInt(TransactionConfigs.ID_CHECK_INTERVAL_MS));
    }
}
