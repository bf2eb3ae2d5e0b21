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
            assertThat(pauseDetector.beat()).isFalse();
            assertThat(pauseDetector.isTrusted(loop)).isTrue();
        }
    }

    @Test
    void theFirstCheckAfterAPauseDetectsIt() {
        clock.advance(1_001);
        assertThat(pauseDetector.isTrusted(loop)).isFalse();
        assertThat(pauseDetector.beat()).isTrue();
        assertThat(pauseDetector.isTrusted(other)).isFalse();
    }

    @Test
    void aTickAfterAPauseDoesNotHideIt() {
        clock.advance(60_000);
        assertThat(pauseDetector.beat()).isTrue();
        assertThat(pauseDetector.isTrusted(loop)).isFalse();
        assertThat(pauseDetector.suspicions()).isEqualTo(1);
    }

    @Test
    void trustIsRestoredForEachLoopThatHasAppliedTheRefresh() {
        clock.advance(60_000);
        pauseDetector.beat();
        pauseDetector.assure(List.of(loop), pauseDetector.suspicions());
        assertThat(pauseDetector.isTrusted(loop)).isTrue();
        assertThat(pauseDetector.isTrusted(other)).isFalse();
    }

    @Test
    void aResponseFromBeforeTheNextPauseConfirmsNothing() {
        clock.advance(60_000);
        pauseDetector.beat();
        int asOf = pauseDetector.suspicions();
        clock.advance(60_000);
        pauseDetector.beat();
        pauseDetector.assure(List.of(loop), asOf);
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
