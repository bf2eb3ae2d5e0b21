package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SystemSchedulerTest {

    private static final long HOUR_MS = 3_600_000;

    private final Scheduler scheduler = new SystemScheduler();

    @Test
    void aShortTimerDoesNotWaitForALongOne() {
        var late = scheduler.completeAfter(HOUR_MS, new CompletableFuture<>(), "late");

        assertThat(scheduler.completeAfter(1, new CompletableFuture<>(), "soon").join())
                .isEqualTo("soon");
        assertThat(late).isNotDone();
    }

    @Test
    void aCompletedFutureIsNotRetainedUntilItsTimeout() {
        var future = scheduler.completeAfter(HOUR_MS, new CompletableFuture<>(), "late");
        var reference = new WeakReference<>(future);

        future.complete("in time");
        future = null;

        await().until(() -> {
            System.gc();
            return reference.get() == null;
        });
    }
}
