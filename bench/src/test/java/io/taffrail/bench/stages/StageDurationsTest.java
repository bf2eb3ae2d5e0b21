package io.taffrail.bench.stages;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.bench.stages.StageDurations.Call;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageDurationsTest {

    private static final List<Stage> STAGES =
            List.of(
                    new Stage("parse", "Handler.handle", false),
                    new Stage("append", "Log.append", true));

    @Test
    void eachStageStartsAtTheEndOfThePreviousOne() {
        List<Call> calls =
                List.of(
                        new Call(Stage.FIRST, 100, 120),
                        new Call("Handler.handle", 130, 500),
                        new Call("Log.append", 200, 330));

        assertThat(StageDurations.of(STAGES, calls).durationsNs())
                .containsExactly(List.of(30L), List.of(200L));
    }

    @Test
    void requestsOfOtherKindsDoNotCount() {
        List<Call> calls =
                List.of(
                        new Call(Stage.FIRST, 100, 120),
                        new Call("Other.handle", 130, 140),
                        new Call(Stage.FIRST, 200, 220),
                        new Call("Handler.handle", 230, 500),
                        new Call("Log.append", 300, 330),
                        new Call(Stage.FIRST, 600, 620),
                        new Call("Handler.handle", 630, 640));

        assertThat(StageDurations.of(STAGES, calls).requests()).isOne();
    }
}
