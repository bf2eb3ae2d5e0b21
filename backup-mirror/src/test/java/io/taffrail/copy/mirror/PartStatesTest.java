package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.mirror.MirrorReport.Kind;
import io.taffrail.kernel.mirror.MirrorReport.Part;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartStatesTest {

    @Test
    void aTargetWithoutErasuresGetsTheirProblemsInAKindThatItCanRead() {
        var states = new PartStates(Run.inRealTime(Limits.of(1, 0, 0)), new Notes(_ -> {}));
        states.run(Kind.RECORDS, () -> new Round(5, List.of()));
        states.run(Kind.ERASURES, () -> new Round(5, List.of("Not erased.")));

        assertThat(states.parts((short) (RulesLevels.ERASURES - 1)))
                .containsExactly(new Part(Kind.RECORDS, 5, List.of("Not erased.")));
        assertThat(states.parts(RulesLevels.ERASURES))
                .map(Part::kind)
                .containsExactly(Kind.RECORDS, Kind.ERASURES);
    }
}
