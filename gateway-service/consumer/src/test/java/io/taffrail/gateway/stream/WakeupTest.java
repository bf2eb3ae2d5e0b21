package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a subscription runs, and when it is idle. */
class WakeupTest {

    private final Wakeup wakeup = new Wakeup();
    private int begun;

    @BeforeEach
    void count() {
        wakeup.onSignal(() -> begun++);
    }

    @Test
    void repeatedSignalsStartWorkOnce() {
        assertThat(wakeup.tryIdle()).isTrue();
        wakeup.signal();
        wakeup.signal();
        assertThat(begun).isEqualTo(1);
    }

    @Test
    void aSignalDuringWorkCausesAnotherRun() {
        wakeup.signal();
        assertThat(wakeup.tryIdle()).isFalse();
        assertThat(wakeup.tryIdle()).isTrue();
        assertThat(begun).isZero();
    }
}
