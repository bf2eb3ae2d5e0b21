package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ThreadWatchTest {

    private final ThreadWatch watch = new ThreadWatch();
    private final AtomicBoolean isGone = new AtomicBoolean();
    private final AtomicBoolean isToldToEnd = new AtomicBoolean();

    @BeforeEach
    void watchOne() {
        watch.add("sync-data", isGone::get, isToldToEnd::get);
    }

    @Test
    void aThreadThatExitsUnexpectedlyIsReportedAsLost() {
        assertThat(watch.findDead()).isNull();

        isGone.set(true);

        assertThat(watch.findDead()).isEqualTo("sync-data");
    }

    @Test
    void aThreadThatWasToldToStopMayExit() {
        isToldToEnd.set(true);
        isGone.set(true);

        assertThat(watch.findDead()).isNull();
    }
}
