package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.memory.SharedPool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A cache of 1,000 bytes, whose downloads take 10 ms. */
class DownloadCacheTest {
    private final VirtualTime time = new VirtualTime();
    private final SharedPool memory = new SharedPool(1_000);
    private final DownloadCache<String> cache = new DownloadCache<>(memory, 1, _ -> {}, time, time);
    private final List<String> begun = new ArrayList<>();
    private long peakBytes;
    private boolean isDown;

    private DownloadCache.Download<String> download(String key, int bytes) {
        return new DownloadCache.Download<>(
                new DownloadCache.Part(key, new ObjectName(ObjectName.Kind.RECORDS, 1, 0, 0), 0),
                bytes,
                () -> {
                    begun.add(key);
                    peakBytes = Math.max(peakBytes, memory.takenBytes());
                    var result = new CompletableFuture<String>();
                    time.schedule(
                            10,
                            () -> {
                                var _ =
                                        isDown
                                                ? result.completeExceptionally(
                                                        new IOException("down"))
                                                : result.complete(key);
                            });
                    return result;
                });
    }

    private CompletableFuture<String> read(String key, int bytes) {
        return RemoteLog.whenLoaded(() -> cache.get(download(key, bytes), () -> {}), time::execute);
    }

    @Test
    void readersShareOneDownloadAndAreWokenOnce() {
        var woken = new ArrayList<String>();
        Runnable first = () -> woken.add("first");
        for (Runnable wake : List.<Runnable>of(first, first, () -> woken.add("second"))) {
            assertThatThrownBy(() -> cache.get(download("a", 100), wake))
                    .isInstanceOf(NotLoadedException.class);
        }
        time.pass(10);

        assertThat(woken).containsExactly("first", "second");
        assertThat(read("a", 100)).isCompletedWithValue("a");
        assertThat(begun).containsExactly("a");
    }

    @Test
    void moreReadersThanFitTakeTurnsWithinTheMemory() {
        List<String> keys = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
        var finished = new ArrayList<String>();
        for (String key : keys) {
            var _ =
                    read(key, 300)
                            .thenRun(() -> {
                                finished.add(key);
                                cache.onConsumed(download(key, 300).part());
                            });
        }
        time.pass(2_000);

        assertThat(finished).isEqualTo(keys);
        assertThat(begun).isEqualTo(keys);
        assertThat(peakBytes).isEqualTo(900);
    }

    @Test
    void aPartStaysUntilItsReaderHasHadTimeToUseIt() {
        var _ = read("slow", 800);
        CompletableFuture<String> next = read("next", 800);

        time.pass(1_900);
        assertThat(read("slow", 800)).isCompleted();
        assertThat(next).isNotDone();
        time.pass(200);
        assertThat(next).isCompleted();
    }

    @Test
    void aFastReaderDoesNotEvictThePartOfASlowOne() {
        var _ = read("slow", 300);
        for (int i = 0; i < 1_000; i++) {
            DownloadCache.Part part = download("fast" + i, 300).part();
            var _ = read("fast" + i, 300).thenRun(() -> cache.onConsumed(part));
            time.pass(20);
        }

        assertThat(begun).hasSize(1_001);
        assertThat(read("slow", 300)).isCompleted();
    }

    @Test
    void anAbandonedPartMakesRoomForReadAhead() {
        var _ = read("abandoned", 700);
        time.pass(29_000);
        assertThat(cache.prefetch(download("ahead", 700))).isFalse();
        time.pass(2_000);
        assertThat(cache.prefetch(download("ahead", 700))).isTrue();
    }

    @Test
    void smallPartsDoNotOvertakeALargeOne() {
        var _ = List.of(read("first", 500), read("large", 900), read("small", 100));
        time.pass(3_000);

        assertThat(begun).containsExactly("first", "large", "small");
    }

    @Test
    void aPartThatIsLargerThanTheMemoryIsLoadedAlone() {
        var reads = List.of(read("small", 100), read("huge", 5_000), read("last", 100));
        time.pass(5_000);

        assertThat(reads).allMatch(CompletableFuture::isDone);
        assertThat(peakBytes).isEqualTo(5_000);
        assertThat(memory.takenBytes()).isEqualTo(100);
    }

    @Test
    void readAheadLeavesAQuarterOfTheMemoryToReaders() {
        assertThat(
                        IntStream.range(0, 4)
                                .mapToObj(i -> cache.prefetch(download("ahead" + i, 200)))
                                .toList())
                .containsExactly(true, true, true, false);

        CompletableFuture<String> wanted = read("wanted", 400);
        time.pass(10);
        assertThat(wanted).isCompleted();
    }

    @Test
    void aFailureIsReportedUntilARetrySucceedsAndIsRetriedOncePerSecond() {
        isDown = true;
        var _ = read("a", 100);
        time.pass(10);
        assertThat(memory.takenBytes()).isZero();

        for (int i = 0; i < 25; i++) {
            assertThatThrownBy(() -> cache.get(download("a", 100), () -> {}))
                    .isInstanceOf(RemoteStorageException.class)
                    .hasMessage("down");
            time.pass(100);
        }
        assertThat(begun).hasSize(3);

        isDown = false;
        time.pass(1_000);
        var _ = read("a", 100);
        time.pass(10);
        assertThat(read("a", 100)).isCompletedWithValue("a");
    }

    @Test
    void aWaitingDownloadIsDroppedWhenItsReaderHasLeft() {
        for (int i = 0; i < 10; i++) {
            DownloadCache.Download<String> wanted = download("part" + i, 1_000);
            assertThatThrownBy(() -> cache.get(wanted, () -> {}))
                    .isInstanceOf(NotLoadedException.class);
        }
        time.pass(60_000);

        assertThat(begun).containsExactly("part0", "part1", "part2", "part3", "part4");
    }

    @Test
    void clearingReturnsTheMemory() {
        var _ = read("a", 100);
        time.pass(10);
        cache.clear();

        assertThat(memory.takenBytes()).isZero();
    }
}
