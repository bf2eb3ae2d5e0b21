package io.taffrail.cli.command;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C and SIGTERM: wakes a command that is waiting for records, and delays the exit
 * until it has cleaned up. A member that does not leave its group would keep its partitions until
 * its session expires.
 */
public final class Interruption implements AutoCloseable {

    private static final long CLEANUP_MS_MAX = 5_000;

    private final CountDownLatch cleanedUp = new CountDownLatch(1);
    private final Thread hook;

    /**
     * @param wake called on another thread
     */
    public Interruption(Runnable wake) {
        hook =
                new Thread(
                        () -> {
                            wake.run();
                            awaitCleanup();
                        },
                        "interruption");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void awaitCleanup() {
        try {
            boolean isClean = cleanedUp.await(CLEANUP_MS_MAX, TimeUnit.MILLISECONDS);
            if (!isClean) {
                System.err.println(
                        "taffrail: The command did not shut down within 5 s of the interrupt.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals that the cleanup is complete and the process may exit. */
    @Override
    public void close() {
        cleanedUp.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException itIsRunning) {
            return;
        }
    }
}
