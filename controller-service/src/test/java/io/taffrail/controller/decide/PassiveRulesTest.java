package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PassiveRulesTest {

    private static final Map<String, String> PASSIVE = Map.of(PassiveMode.SETTING, "true");

    private final Given given = Given.brokers(1);

    private void register(int process, Map<String, String> settings) {
        given.when(
                new RegisterNode(
                        2,
                        "",
                        new UUID(1, process),
                        List.of(new Endpoint(Endpoint.KAFKA, "host", 9092)),
                        null,
                        List.of(new UUID(2, 2)),
                        RulesLevels.SUPPORTED,
                        settings));
    }

    private static AlterConfigs set(ConfigResource resource, String value) {
        return new AlterConfigs(
                resource,
                List.of(
                        new ConfigEdit(
                                PassiveMode.SETTING,
                                value == null
                                        ? ConfigEdit.Operation.DELETE
                                        : ConfigEdit.Operation.SET,
                                value)),
                false);
    }

    private static AlterConfigs set(String value) {
        return set(ConfigResource.ALL_BROKERS, value);
    }

    @Test
    void eachStartWithTheOptionMakesTheClusterPassiveUntilItIsActivated() {
        register(1, PASSIVE);
        assertThat(PassiveMode.isOn(given.image)).isTrue();

        given.when(set("false"));
        register(1, PASSIVE);
        assertThat(PassiveMode.isOn(given.image)).as("the same process").isFalse();

        register(2, PASSIVE);
        register(3, Map.of());
        assertThat(PassiveMode.isOn(given.image)).isTrue();
    }

    @Test
    void aToolThatManagesSettingsDoesNotActivateIt() {
        given.when(set("true"));

        assertThat(given.rejection(set(null))).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.rejection(set("no"))).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.rejection(set(ConfigResource.broker(1), "false")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
        given.when(new AlterConfigs(ConfigResource.ALL_BROKERS, List.of(), true));

        assertThat(PassiveMode.isOn(given.image)).isTrue();
    }

    @Test
    void aStoredDowngradeRemovesTheMode() {
        var downgrade = new UpdateFeature(FeatureRules.RULES, (short) 9, true);

        given.when(set("false"));
        given.when(downgrade);

        assertThat(given.image.configs(ConfigResource.ALL_BROKERS))
                .doesNotContainKey(PassiveMode.SETTING);
        assertThat(given.rejection(set("true"))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}
