package io.taffrail.controller.quorum;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a resource with a time limit. Ratis joins its threads without a timeout, and an election
 * that starts during the close can keep them running, but the controller must still stop. Giving up
 * is equivalent to a kill, and loses nothing because each log entry is synced.
 */
final class BoundedClose {

    private static final Logger LOG = LoggerFactory.getLogger(BoundedClose.class);

    private BoundedClose() {}

    /**
     * @param name the resource's name, for the log message and the thread
     * @return whether it closed in time
     */
    static boolean close(String name, Closeable closeable, Duration limit) throws IOException {
        var closing =
                new FutureTask<Void>(() -> {
                    closeable.close();
                    return null;
                });
        Thread thread = Thread.ofPlatform().daemon().name("close-" + name).start(closing);
        try {
            closing.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            var where = new IllegalStateException("stack trace of the blocked thread");
            where.setStackTrace(thread.getStackTrace());
            LOG.error(
                    "{} did not close within {} ms: continuing without it, as after a crash",
                    name,
                    limit.toMillis(),
                    where);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IOException(name + " failed to close", e.getCause());
        }
    }
}
