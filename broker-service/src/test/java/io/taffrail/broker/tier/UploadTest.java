package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads over a slow or failing link. */
class UploadTest {
    @TempDir Path directory;
    private LogFixture local;

    @BeforeEach
    void open() throws IOException {
        local = new LogFixture(directory);
        local.open();
    }

    @AfterEach
    void close() throws IOException {
        local.log.close();
    }

    private LogView logOf(int megabytes) {
        while (local.log.view().sizeInBytes() < megabytes * 1_000_000L) {
            local.append(LogFixture.batch(150));
        }
        return local.log.view();
    }

    private static RemoteLog attempt(TierFixture store, RemoteLog before, LogView log) {
        TierImage after =
                store.await(
                        new Upload(before, log, log.endOffset(), 0)
                                .run(Long.MAX_VALUE)
                                .exceptionally(_ -> before.tier()));
        return new RemoteLog(before.partition(), after);
    }

    /** Returns the longest time without a new tier. */
    private static long uploadAll(TierFixture store, LogView log) {
        var remote = new RemoteLog(store.partition(0), TierImage.NONE);
        long progressMs = 0;
        long longestMs = 0;
        while (remote.tier().endOffset() < log.endOffset() && longestMs < 600_000) {
            RemoteLog next = attempt(store, remote, log);
            longestMs = Math.max(longestMs, store.time.stopwatchMs() - progressMs);
            progressMs = next.equals(remote) ? progressMs : store.time.stopwatchMs();
            remote = next;
        }
        assertThat(remote.tier().sizeBytes()).isEqualTo(log.sizeInBytes());
        return longestMs;
    }

    @ParameterizedTest
    @ValueSource(longs = {10_000, 100_000, 1_000_000})
    void aSlowLinkMakesSlowProgress(long bytesPerSecond) {
        var store = new TierFixture(TierLimits.DEFAULT, 512 << 20);
        store.uplink = bytesPerSecond;
        LogView log = logOf(bytesPerSecond < 1_000_000 ? 6 : 40);

        assertThat(uploadAll(store, log)).isLessThan(150_000);
        assertThat(store.time.stopwatchMs())
                .isLessThan(120_000 + log.sizeInBytes() * 1_100 / bytesPerSecond);
    }

    @Test
    void uploadsKeepToTheirRateLimitWithWholeObjects() {
        var store = new TierFixture(TierLimits.DEFAULT, 16 << 20);
        store.uploadLimit = 500_000;

        uploadAll(store, logOf(20));

        assertThat(store.time.stopwatchMs()).isBetween(31_000L, 41_000L);
        assertThat(store.objects.keySet()).filteredOn(key -> key.contains("/records-")).hasSize(5);
    }

    @Test
    void theObjectsBeforeAFailedOneAreKeptWithOnlyTheirProducers() {
        var limits = new TierLimits(1, 1, Long.MAX_VALUE, 512, 1);
        for (int producer = 1; producer <= 400; producer++) {
            local.append(LogFixture.idempotent(producer, 0, 0, 1));
        }
        LogView log = local.log.view();
        var failing = new TierFixture(limits, 1 << 20);
        var puts = new AtomicInteger();
        failing.rejectsPut = _ -> puts.incrementAndGet() == 4;
        var healthy = new TierFixture(limits, 1 << 20);
        var empty = new RemoteLog(healthy.partition(0), TierImage.NONE);

        RemoteLog kept = attempt(failing, new RemoteLog(failing.partition(0), TierImage.NONE), log);
        TierImage expected = healthy.await(new Upload(empty, log, 3, 0).run(Long.MAX_VALUE));

        assertThat(kept.tier()).isEqualTo(expected);
        assertThat(failing.await(kept.partition().producers(expected)))
                .isEqualTo(healthy.await(empty.partition().producers(expected)));
        assertThat(attempt(failing, kept, log).tier().endOffset()).isEqualTo(400);
    }
}
