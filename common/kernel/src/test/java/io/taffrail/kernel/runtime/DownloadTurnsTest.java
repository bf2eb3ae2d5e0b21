package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader that has missed the first block of 100 partitions. */
class DownloadTurnsTest {
    private long nowMs;
    private final DownloadTurns<Integer> turns = new DownloadTurns<>(() -> nowMs);
    private final List<Integer> begun = new ArrayList<>();
    private final Map<Integer, CompletableFuture<Boolean>> loading = new HashMap<>();
    private final List<Integer> woken = new ArrayList<>();

    @BeforeEach
    void missAll() {
        IntStream.range(0, 100).forEach(each -> miss(each, 0));
    }

    private void miss(int partition, long offset) {
        turns.onMissed(
                partition,
                offset,
                () -> {
                    begun.add(partition);
                    return loading.computeIfAbsent(partition, _ -> new CompletableFuture<>());
                },
                () -> woken.add(partition));
    }

    private void readBlock(int partition) {
        loading.remove(partition).complete(true);
        turns.onRead(partition, 1 << 20);
        miss(partition, 1);
    }

    @Test
    void aSlowReaderHasTwoBlocksAndGivesEachPartitionATurn() {
        for (int i = 0; i < 100; i++) {
            assertThat(loading).hasSize(2);
            readBlock(i);
            nowMs += 1_000;
        }

        assertThat(begun.subList(0, 100)).isEqualTo(woken).isSorted();
    }

    @Test
    void aFastReaderHasUpToSixteen() {
        IntStream.range(0, 50).forEach(this::readBlock);

        assertThat(loading).hasSize(16);
    }

    @Test
    void partitionsThatYieldLittleAddTurnsUpToSixteen() {
        IntStream.range(0, 50).forEach(turns::onScant);

        assertThat(loading).hasSize(16);
    }

    @Test
    void askingAgainChangesNothingUntilTheDownloadHasEnded() {
        missAll();
        assertThat(begun).containsExactly(0, 1);
        assertThat(List.of(turns.isAwaited(0, 0), turns.isAwaited(99, 0), turns.isAwaited(99, 5)))
                .containsExactly(true, true, false);

        loading.remove(0).complete(false);
        assertThat(woken).isEmpty();
        assertThat(turns.isAwaited(0, 0)).isFalse();
        miss(0, 0);
        assertThat(begun).containsExactly(0, 1, 2);
    }

    @Test
    void aPartitionThatNeedsNoFurtherDownloadEndsItsTurn() {
        loading.values().forEach(each -> each.complete(true));
        turns.onIdle(0);
        turns.onRead(1, 2 << 20);
        assertThat(begun).containsExactly(0, 1, 2, 3);

        turns.retain(each -> each > 97);
        assertThat(begun).endsWith(98, 99);
    }

    @Test
    void aTurnThatIsNotUsedLapses() {
        loading.values().forEach(each -> each.complete(true));
        nowMs += 31_000;
        miss(50, 0);

        assertThat(begun).containsExactly(0, 1, 2, 3);
    }
}
