package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cancelled timer leaves its loop at once, and not when it would have been due. */
class CancelledTimersTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelledTimerIsNotKept(boolean isCancelledOnTheLoop) {
        var loop = new ThreadLoop("timers", 100, Clock.system(), _ -> {});
        try {
            var timer = new WeakReference<>(loop.schedule(3_600_000, () -> {}));
            awaitTimer(loop);

            if (isCancelledOnTheLoop) {
                loop.execute(() -> timer.get().cancel());
            } else {
                timer.get().cancel();
            }
            awaitTimer(loop);
            System.gc();

            assertThat(timer.get()).isNull();
        } finally {
            loop.close();
        }
    }

    private static void awaitTimer(Loop loop) {
        var hasRun = new CompletableFuture<Void>();
        loop.schedule(0, () -> hasRun.complete(null));
        hasRun.join();
    }
}
