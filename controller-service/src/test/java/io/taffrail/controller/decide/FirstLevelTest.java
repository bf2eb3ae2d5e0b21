package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replay of a log whose first command has no level. */
class FirstLevelTest {

    private final Given given = Given.cluster();

    @BeforeEach
    void create() {
        given.when(new UpdateFeature(FeatureRules.RULES, CommandCodec.IMPLICIT_LEVEL, true));
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2, 3, 4})
    void theFirstNodeShowsTheLevel(short max) {
        given.when(node(1, given.image.clusterId(), max == 1 ? null : upTo(max)));

        assertThat(given.image.node(1)).isNotNull();
        assertThat(given.image.rulesLevel()).isEqualTo(max);
    }

    @Test
    void anOlderNodeAfterTheFirstIsStillRejected() {
        given.when(node(1, "", upTo(4)));

        assertThat(given.rejection(node(2, "", upTo(3)))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(given.image.rulesLevel()).isEqualTo(CommandCodec.IMPLICIT_LEVEL);
    }

    private static RulesLevels upTo(int max) {
        return new RulesLevels((short) 1, (short) max);
    }

    private static RegisterNode node(int id, String clusterId, RulesLevels levels) {
        return new RegisterNode(id, clusterId, new UUID(1, id), List.of(), null, List.of(), levels);
    }
}
