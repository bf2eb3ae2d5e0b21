package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class WakeUpsTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Executor sleeper = _ -> events.add("woken");

    @Test
    void aSleeperIsWokenOnceAfterTheTaskEvenIfThatFails() {
        var loop = new ThreadLoop("waker", 10, Clock.system(), _ -> events.add("failed"));
        loop.execute(() -> {
            events.add("deferred " + (WakeUps.afterTask(sleeper) && WakeUps.afterTask(sleeper)));
            throw new IllegalStateException("planted");
        });
        loop.execute(() -> events.add("next"));

        await().until(() -> events.contains("next"));
        loop.close();
        assertThat(events).containsExactly("deferred true", "failed", "woken", "next");
    }

    @Test
    void otherThreadsMustWakeItThemselves() {
        assertThat(WakeUps.afterTask(sleeper)).isFalse();
    }
}
