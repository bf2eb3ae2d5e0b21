package io.taffrail.controller.decide;

import static io.taffrail.kernel.config.MirrorConfigs.IN_PROGRESS;
import static io.taffrail.kernel.config.MirrorConfigs.SOURCE;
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

/** A topic is mirrored from its creation to its promotion, and only from level 8. */
class MirrorSettingsTest {

    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final Map<String, String> MIRRORED = Map.of(SOURCE, "s", IN_PROGRESS, "true");
    private static final CreateTopic CREATE = new CreateTopic("t", 1, 1, List.of(), MIRRORED);
    private static final AlterConfigs PROMOTE =
            new AlterConfigs(
                    TOPIC,
                    List.of(new ConfigEdit(IN_PROGRESS, ConfigEdit.Operation.DELETE, null)),
                    false);

    private final Given given = Given.brokers(1);

    @Test
    void theLevelCannotBeLoweredUntilTheTopicIsPromoted() {
        given.when(level(7));
        assertThat(given.rejection(CREATE)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        given.when(level(8));
        given.when(CREATE);
        assertThat(given.rejection(level(7))).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);

        given.when(PROMOTE);
        assertThat(given.image.configs(TOPIC)).containsOnlyKeys(SOURCE);
        assertThat(given.when(level(7))).isEqualTo(new Accepted());
        assertThat(given.image.configs(TOPIC)).isEmpty();
    }

    @Test
    void aPromotionCannotBeUndone() {
        given.when(level(8));
        given.when(CREATE);
        assertThat(given.rejection(set(IN_PROGRESS, "false", false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);

        given.when(PROMOTE);
        assertThat(given.rejection(set(IN_PROGRESS, "true", false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void replacingAllSettingsDoesNotPromote() {
        given.when(level(8));
        given.when(CREATE);

        assertThat(given.when(set("retention.ms", "5", true))).isEqualTo(new Accepted());
        assertThat(given.image.configs(TOPIC))
                .containsAllEntriesOf(MIRRORED)
                .containsEntry("retention.ms", "5");
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static ControllerCommand set(String name, String value, boolean replacesAll) {
        return new AlterConfigs(
                TOPIC, List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)), replacesAll);
    }
}
