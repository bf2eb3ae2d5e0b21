package io.taffrail.broker.storage.scheduler;

import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link DiskScheduler} gets from its machine.
 *
 * @param stepBytesMin the size of a step on a slow disk
 * @param readers creates the threads for one activity's cold reads; null to read on the calling
 *     thread
 */
public record Scheduling(
        Clock clock, int stepBytesMin, @Nullable Function<DiskActivity, Executor> readers) {
    /** The largest single operation of common cloud volumes. */
    public static final int STEP_BYTES = 256 << 10;

    public static final Scheduling ON_CALLER = new Scheduling(Clock.system(), STEP_BYTES, null);
}
