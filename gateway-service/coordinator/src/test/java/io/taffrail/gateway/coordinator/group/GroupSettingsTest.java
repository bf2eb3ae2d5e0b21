package io.taffrail.gateway.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.gateway.coordinator.group.streams.StreamsSettings;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GroupSettingsTest {

    /** The controller uses these settings when it creates the offsets topic. */
    private static final Set<String> OF_THE_TOPIC =
            Set.of(
                    "offsets.topic.num.partitions",
                    "offsets.topic.replication.factor",
                    "offsets.topic.segment.bytes");

    @Test
    void everyCoordinatorSettingHasAnEffect() {
        var without = new TreeSet<String>();
        for (ConfigKey key : CoordinatorConfigs.all()) {
            // Streams groups have only one assignor.
            if (!key.name().equals("group.streams.assignors")
                    && effects(Map.of(key.name(), otherValue(key))).equals(effects(Map.of()))) {
                without.add(key.name());
            }
        }
        assertThat(without).containsExactlyInAnyOrderElementsOf(OF_THE_TOPIC);
    }

    private static List<Object> effects(Map<String, String> properties) {
        var app = ConfigResource.group("app");
        MetadataImage image =
                group("46000")
                        .evolve(new ConfigChanged(app, "streams.session.timeout.ms", "60000"), 3)
                        .evolve(new ConfigChanged(app, "streams.heartbeat.interval.ms", "15000"), 4)
                        .evolve(new ConfigChanged(app, "streams.num.standby.replicas", "3"), 5);
        var configs = new EffectiveConfigs(image, 1, properties);
        return List.of(
                GroupSettings.of(configs),
                StreamsSettings.of(configs, "app"),
                StreamsSettings.of(configs, "other"));
    }

    private static String otherValue(ConfigKey key) {
        return switch (key.name()) {
            case CoordinatorConfigs.CONSUMER_ASSIGNORS -> "range";
            case CoordinatorConfigs.CONSUMER_MIGRATION_POLICY -> "disabled";
            case CoordinatorConfigs.CONSUMER_MIN_SESSION_TIMEOUT_MS -> "47000";
            case CoordinatorConfigs.CONSUMER_MIN_HEARTBEAT_INTERVAL_MS -> "11000";
            case CoordinatorConfigs.CONSUMER_MAX_HEARTBEAT_INTERVAL_MS -> "9000";
            case CoordinatorConfigs.CONSUMER_MAX_SESSION_TIMEOUT_MS -> "45500";
            case "group.streams.session.timeout.ms",
                    "group.streams.min.session.timeout.ms",
                    "group.streams.heartbeat.interval.ms",
                    "group.streams.min.heartbeat.interval.ms" ->
                    "50000";
            default -> "7";
        };
    }

    @Test
    void aGroupOverridesItsTimeoutsWithinTheCoordinatorsLimits() {
        GroupSettings settings = settings(group("46000"), Map.of());
        assertThat(settings.timesOf("billing")).isEqualTo(new ConsumerTimes(46_000, 10_000));
        assertThat(settings.timesOf("audit")).isEqualTo(new ConsumerTimes(45_000, 5_000));
        assertThat(
                        settings(
                                        group("46000"),
                                        Map.of("group.consumer.min.session.timeout.ms", "50000"))
                                .timesOf("billing"))
                .isEqualTo(new ConsumerTimes(50_000, 10_000));
    }

    @Test
    void theFirstAssignorOfTheListIsTheDefault() {
        assertThat(
                        settings(
                                        MetadataImage.EMPTY,
                                        Map.of("group.consumer.assignors", "range, uniform"))
                                .assignors())
                .extracting(Assignor::name)
                .containsExactly("range", "uniform");
    }

    private static MetadataImage group(String sessionTimeoutMs) {
        var billing = ConfigResource.group("billing");
        return MetadataImage.EMPTY
                .evolve(
                        new ConfigChanged(billing, "consumer.session.timeout.ms", sessionTimeoutMs),
                        1)
                .evolve(new ConfigChanged(billing, "consumer.heartbeat.interval.ms", "10000"), 2);
    }

    private static GroupSettings settings(MetadataImage image, Map<String, String> properties) {
        return GroupSettings.of(new EffectiveConfigs(image, 1, properties));
    }
}
