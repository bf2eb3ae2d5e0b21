package io.taffrail.copy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.copy.run.Schedule;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    private static final long MINUTE_MS = 60_000;

    private long nowMs;

    @Test
    void retriesSlowDownToTheIntervalAndASuccessResetsThem() {
        Iterator<Boolean> results =
                List.of(true, false, false, false, false, false, true, false, true).iterator();
        List<Long> minutes = new ArrayList<>();

        assertThatThrownBy(() ->
                        Schedule.repeat(
                                inVirtualTime(),
                                10 * MINUTE_MS,
                                () -> {
                                    minutes.add(nowMs / MINUTE_MS);
                                    return results.next();
                                }))
                .isInstanceOf(NoSuchElementException.class);

        assertThat(minutes).containsExactly(0L, 10L, 11L, 13L, 17L, 25L, 35L, 45L, 46L, 56L);
    }

    private Run inVirtualTime() {
        var clock =
                new Clock() {
                    @Override
                    public long nowMs() {
                        return nowMs;
                    }

                    @Override
                    public long nanoTime() {
                        return nowMs * 1_000_000;
                    }
                };
        return new Run(clock, ms -> nowMs += ms, new Random(0), Limits.of(1, 0, 0));
    }
}
