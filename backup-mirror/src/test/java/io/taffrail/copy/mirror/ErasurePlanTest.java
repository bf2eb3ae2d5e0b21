package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The source has erased a key before offset 100, in leader epoch 5. */
class ErasurePlanTest {

    private static final UUID SOURCE = new UUID(0, 1);
    private static final UUID TARGET = new UUID(0, 2);

    private static ErasurePlan plan(
            boolean isHidden, boolean hasStopped, ErasurePlan.Partition... copies) {
        var topic =
                new ErasedTopic(
                        SOURCE,
                        "orders",
                        KeyDigests.of(List.of(new byte[1])),
                        List.of(new End(100, 5)));
        var erasure =
                new Erasure(
                        1,
                        1,
                        new ErasureRequest(new UUID(0, 3), "User:a", 1, List.of(topic)),
                        new ErasureProgress(List.of(), isHidden ? 1 : 0, 0));
        return ErasurePlan.of(erasure, SOURCE, TARGET, List.of(copies), _ -> hasStopped);
    }

    private static ErasurePlan.Partition copyTo(long endOffset) {
        return new ErasurePlan.Partition(new End(endOffset, 2), 100, 5);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a copy that has passed the end needs no hidden records, false, false, 150, 100, 5, 100, true",
        "a copy that lags waits for them, false, false, 40, 100, 5, , false",
        "it is then erased up to its own end, true, false, 40, 100, 5, 40, false",
        "an empty copy has nothing to erase, true, false, 0, 100, -1, , false",
        "a stopped copy gets no more records, false, true, 40, 100, 5, 40, true",
        "offsets that the source has assigned again stay, true, false, 150, 60, 6, 60, true",
        "they can still be the lost records, true, false, 150, 60, 5, 60, false",
        "a copy that has diverged has the lost records, true, true, 150, 60, 5, 100, true",
    })
    void anErasureEndsWithinTheCopy(
            String what,
            boolean isHidden,
            boolean hasStopped,
            long copied,
            long kept,
            int lastEpoch,
            Long erased,
            boolean isFinal) {
        ErasurePlan plan =
                plan(
                        isHidden,
                        hasStopped,
                        new ErasurePlan.Partition(new End(copied, 2), kept, lastEpoch));

        assertThat(plan.isFinal()).isEqualTo(isFinal);
        assertThat(plan.request() == null ? null : plan.request().topic(TARGET).ends())
                .isEqualTo(erased == null ? null : List.of(new End(erased, 2)));
    }

    @Test
    void aPartitionThatTheTargetLacksIsAwaited() {
        assertThat(plan(true, false)).isEqualTo(new ErasurePlan(null, false));
    }

    @Test
    void allMirrorsSendOnePartialAndOneFinalRequest() {
        assertThat(
                        LongStream.of(10, 50, 100, 200)
                                .mapToObj(end -> plan(true, false, copyTo(end)).request().id())
                                .distinct())
                .hasSize(2);
    }
}
