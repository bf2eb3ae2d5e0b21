package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {

    private final HandClock clock = new HandClock();
    private final HandLoop loop = new HandLoop();
    private final HandLoop other = new HandLoop();
    private final PauseDetector pauseDetector = new PauseDetector(clock, 1_000);

    @Test
    void aBrokerThatTicksOnTimeIsTrusted() {
        for (int i = 0; i < 100; i++) {
            clock.advance(900);
            assertThat(pauseDetector.tick()).isFalse();
            assertThat(pauseDetector.isTrusted(loop)).isTrue();
        }
    }

    @Test
    void theFirstCheckAfterAPauseDetectsIt() {
        clock.advance(1_001);
        assertThat(pauseDetector.isTrusted(loop)).isFalse();
        assertThat(pauseDetector.tick()).isTrue();
        assertThat(pauseDetector.isTrusted(other)).isFalse();
    }

    @Test
    void aTickAfterAPauseDoesNotHideIt() {
        clock.advance(60_000);
        assertThat(pauseDetector.tick()).isTrue();
        assertThat(pauseDetector.isTrusted(loop)).isFalse();
        assertThat(pauseDetector.pauseCount()).isEqualTo(1);
    }

    @Test
    void trustIsRestoredForEachLoopThatHasAppliedTheRefresh() {
        clock.advance(60_000);
        pauseDetector.tick();
        pauseDetector.confirm(List.of(loop), pauseDetector.pauseCount());
        assertThat(pauseDetector.isTrusted(loop)).isTrue();
        assertThat(pauseDetector.isTrusted(other)).isFalse();
    }

    @Test
    void aResponseFromBeforeTheNextPauseConfirmsNothing() {
        clock.advance(60_000);
        pauseDetector.tick();
        int asOf = pauseDetector.pauseCount();
        clock.advance(60_000);
        pauseDetector.tick();
        pauseDetector.confirm(List.of(loop), asOf);
        assertThat(pauseDetector.isTrusted(loop)).isFalse();
    }

    private static final class HandClock implements Clock {
        private long nowNs;

        void advance(long ms) {
            nowNs += ms * 1_000_000;
        }

        @Override
        public long nowMs() {
            return nowNs / 1_000_000;
        }

        @Override
        public long nanoTime() {
            return nowNs;
        }
    }
}
