package io.taffrail.gateway.coordinator.group;

import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.GroupConfigs.Limits;

/**
 * The heartbeat settings of a consumer group, which the coordinator determines (KIP-848).
 *
 * @param sessionTimeoutMs how long a member may go without a heartbeat before it is removed
 * @param heartbeatIntervalMs the interval that members are instructed to use
 */
public record ConsumerTimes(int sessionTimeoutMs, int heartbeatIntervalMs) {

    /** The values for a group with its own settings, clamped to the broker's limits. */
    static ConsumerTimes of(String groupId, EffectiveConfigs configs) {
        return new ConsumerTimes(
                value(groupId, GroupConfigs.SESSION_TIMEOUT, configs),
                value(groupId, GroupConfigs.HEARTBEAT_INTERVAL, configs));
    }

    private static int value(String groupId, Limits limits, EffectiveConfigs configs) {
        ConfigKey key = GroupConfigs.key(limits.key());
        int value = Integer.parseInt(configs.groupValue(groupId, key).value().strip());
        return limits.clamp(value, configs);
    }
}
