package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The follower keeps fetching, but has copied only one of ten records after 1.2 seconds. */
class OutrunFollowerTest implements Clock {

    private LoneBroker broker;
    private long nowMs = 2_000_000_000_000L;

    @BeforeEach
    void fallBehind(@TempDir Path root) throws IOException {
        broker = new LoneBroker(root, this);
        broker.controllerAnswers();
        broker.otherHasAll();
        broker.append(10);
        nowMs += 1_200;
        broker.otherHas(1);
        broker.append(5);
    }

    @Test
    void appendsWaitUntilItHasCaughtUp() {
        broker.append(2);
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(10);

        broker.otherHasAll();
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(17);
    }

    @Test
    void appendsContinueWhenItStopsFetching() {
        assertThat(endOffset()).isEqualTo(10);
        nowMs += 1_200;
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(15);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    private long endOffset() {
        return broker.partition().view().log().endOffset();
    }
}
