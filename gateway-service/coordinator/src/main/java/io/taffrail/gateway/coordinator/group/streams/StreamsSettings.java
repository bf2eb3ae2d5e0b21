package io.taffrail.gateway.coordinator.group.streams;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.StreamsConfigs;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The settings that the coordinator applies to one streams group. */
public record StreamsSettings(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int initialDelayMs,
        int standbyCount,
        int maxSize,
        List<String> requiredTags) {
    public static StreamsSettings of(EffectiveConfigs configs, String groupId) {
        Function<String, String> text =
                name -> configs.groupValue(groupId, GroupConfigs.key(name)).value().strip();
        ToIntFunction<GroupConfigs.Limits> limited =
                limits -> limits.clamp(Integer.parseInt(text.apply(limits.key())), configs);
        return new StreamsSettings(
                limited.applyAsInt(StreamsConfigs.SESSION_TIMEOUT),
                limited.applyAsInt(StreamsConfigs.HEARTBEAT_INTERVAL),
                Integer.parseInt(text.apply(StreamsConfigs.INITIAL_DELAY_MS)),
                Math.min(
                        Integer.parseInt(text.apply(StreamsConfigs.STANDBYS)),
                        configs.brokerInt(StreamsConfigs.MAX_STANDBYS)),
                configs.brokerInt(StreamsConfigs.MAX_SIZE),
                Stream.of(text.apply(StreamsConfigs.TAGS).split(","))
                        .map(String::strip)
                        .filter(tag -> !tag.isEmpty())
                        .toList());
    }
}
