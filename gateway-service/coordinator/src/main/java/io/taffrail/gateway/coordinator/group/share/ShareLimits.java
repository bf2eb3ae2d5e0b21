package io.taffrail.gateway.coordinator.group.share;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ShareConfigs;

/** The settings that the coordinator applies to one share group. */
public record ShareLimits(
        int sessionTimeoutMs, int heartbeatIntervalMs, int maxSize, boolean isFiltered) {

    public static ShareLimits of(EffectiveConfigs configs, String groupId) {
        return new ShareLimits(
                ShareConfigs.value(configs, groupId, ShareConfigs.SESSION_TIMEOUT),
                ShareConfigs.value(configs, groupId, ShareConfigs.HEARTBEAT_INTERVAL),
                configs.brokerInt(ShareConfigs.MAX_SIZE),
                !ShareConfigs.value(configs, groupId, ShareConfigs.FILTER).isEmpty());
    }
}
