package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerSettingsRulesTest {
    private static final ConfigResource TOPIC = ConfigResource.topic("t");

    private final Given given = Given.brokers(1).topic("t", List.of(List.of(1)));

    @ParameterizedTest
    @CsvSource({
        "max.decompressed.message.bytes, max.decompressed.message.bytes, 1000",
        "remote.copy.lag.ms, log.remote.copy.lag.ms, 0",
        "remote.copy.lag.bytes, log.remote.copy.lag.bytes, -1"
    })
    void aSettingIsStoredOnlyFromLevel8(String name, String brokerName, String value) {
        given.when(level(7));
        var create = new CreateTopic("new", 1, 1, List.of(), Map.of(name, value));
        for (var command :
                List.of(
                        create,
                        set(TOPIC, name, value),
                        set(ConfigResource.ALL_BROKERS, brokerName, value))) {
            assertThat(given.rejection(command)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        }

        given.when(level(8));
        assertThat(given.when(set(TOPIC, name, value))).isEqualTo(new Accepted());

        given.when(delete(name));
        assertThat(given.when(level(7))).isEqualTo(new Accepted());
    }

    @ParameterizedTest
    @CsvSource({"retention.groups, billing", "retention.max.ms, -1"})
    void retentionWaitsForGroupsOnlyFromLevel11(String name, String value) {
        given.when(level(10));
        assertThat(given.rejection(set(TOPIC, name, value)))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);

        given.when(level(11));
        assertThat(given.when(set(TOPIC, name, value))).isEqualTo(new Accepted());
    }

    @Test
    void streamsGroupsHaveSettingsOnlyFromLevel11() {
        var standbys = set(ConfigResource.group("app"), "streams.num.standby.replicas", "1");
        given.when(level(10));
        assertThat(given.rejection(standbys)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(given.rejection(set(ConfigResource.ALL_BROKERS, "group.streams.max.size", "9")))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);

        given.when(level(11));
        assertThat(given.when(standbys)).isEqualTo(new Accepted());
    }

    @Test
    void level7AcceptsWhatItsOlderControllersAccept() {
        String name = "max.decompressed.message.bytes";
        given.when(level(7));

        assertThat(given.when(delete(name))).isEqualTo(new Accepted());
        assertThat(given.when(set(ConfigResource.CONTROLLERS, name, "1000")))
                .isEqualTo(new Accepted());
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static ControllerCommand set(ConfigResource resource, String name, String value) {
        return new AlterConfigs(
                resource, List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)), false);
    }

    private static ControllerCommand delete(String name) {
        return new AlterConfigs(
                TOPIC, List.of(new ConfigEdit(name, ConfigEdit.Operation.DELETE, null)), false);
    }
}
