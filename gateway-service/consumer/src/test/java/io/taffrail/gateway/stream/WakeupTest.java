package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a subscription works, and when it rests. */
class WakeupTest {

    private final Wakeup wakeup = new Wakeup();
    private int begun;

    @BeforeEach
    void count() {
        wakeup.onSignal(() -> begun++);
    }

    @Test
    void aSignalBeginsWorkOnceHoweverOftenItComes() {
        assertThat(wakeup.rest()).isTrue();
        wakeup.signal();
        wakeup.signal();
        assertThat(begun).isEqualTo(1);
    }

    @Test
    void aSignalDuringWorkMeansAnotherStretchOfIt() {
        wakeup.signal();
        assertThat(wakeup.rest()).isFalse();
        assertThat(wakeup.rest()).isTrue();
        assertThat(begun).isZero();
    }
}
