package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueRulesTest {

    private static final AlterConfigs PAUSE =
            new AlterConfigs(
                    ConfigResource.group("workers"),
                    List.of(new ConfigEdit("share.paused", ConfigEdit.Operation.SET, "true")),
                    false);

    private static MetadataImage atLevel(int level) {
        return MetadataImage.EMPTY.evolve(
                new MetadataEvent.FeatureLevelChanged(RulesLevels.FEATURE, (short) level), 1);
    }

    @Test
    void shareSettingsAreRejectedBelowLevelSixWithTheRemedy() {
        assertThat(FeatureRules.rejection(atLevel(5), PAUSE).orElseThrow().rejected().message())
                .contains("level 5", "taffrail.rules=6");
        assertThat(FeatureRules.rejection(atLevel(6), PAUSE)).isEmpty();
    }
}
