package io.taffrail.copy.run;

import io.taffrail.kernel.runtime.Backoff;
import java.util.function.BooleanSupplier;

/** Repeats a backup until the thread is interrupted. */
public final class Schedule {

    private static final long FIRST_RETRY_MS = 60_000;

    private Schedule() {}

    /**
     * A failed backup is retried after a minute, and then less often, because each attempt leaves a
     * manifest.
     *
     * @param attempt returns whether it has created a backup
     */
    public static void repeat(Run run, long everyMs, BooleanSupplier attempt) {
        var retries = new Backoff(FIRST_RETRY_MS, everyMs);
        for (int failures = 0; ; ) {
            long beganMs = run.stopwatchMs();
            failures = attempt.getAsBoolean() ? 0 : failures + 1;
            long nextMs =
                    failures == 0
                            ? beganMs + everyMs
                            : run.stopwatchMs() + retries.delayMs(failures);
            while (run.stopwatchMs() < nextMs) {
                run.sleep(Math.min(1_000, nextMs - run.stopwatchMs()));
            }
        }
    }
}
