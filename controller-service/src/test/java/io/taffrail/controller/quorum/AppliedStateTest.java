package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import org.junit.jupiter.api.Test;

class AppliedStateTest {

    private static final short NEWER = (short) (RulesLevels.SUPPORTED.max() + 1);

    @Test
    void metadataOfANewerVersionIsNotUsedForDecisions() {
        var stamp = new CommandStamp(1, 1, "test");
        assertThatThrownBy(() ->
                        new AppliedState()
                                .apply(1, new StampedCommand(stamp, new CreateCluster(NEWER))))
                .isInstanceOf(UnreadableMetadata.class)
                .hasMessageContaining("written by a newer version")
                .hasMessageContaining("taffrail.rules is at " + NEWER);

        MetadataImage snapshot =
                MetadataImage.EMPTY.evolve(new FeatureLevelChanged(RulesLevels.FEATURE, NEWER), 1);
        assertThatThrownBy(() -> new AppliedState().replace(snapshot))
                .isInstanceOf(UnreadableMetadata.class);
    }
}
