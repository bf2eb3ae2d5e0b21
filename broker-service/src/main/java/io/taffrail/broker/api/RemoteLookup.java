package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReader;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.tier.NotLoadedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.protocol.server.Exchange;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;

/** Repeats a lookup in a partition until what it needs has been downloaded, or read from disk. */
final class RemoteLookup<T> {
    /** The default of Kafka's {@code remote.list.offsets.request.timeout.ms}. */
    private static final long WAIT_MS = 30_000;

    /** The worker that has loaded a lookup repeats it, within the same limits. */
    private static final Executor AS_READ = DiskActivity.READ.on(Runnable::run);

    interface Lookup<T> {
        T in(PartitionView view) throws IOException;
    }

    private final Partition partition;
    private final ColdReader reader;
    private final long waitMs;
    private final Object key = new Object();
    private final Lookup<T> lookup;
    private final CompletableFuture<T> done = new CompletableFuture<>();

    private RemoteLookup(ColdReader reader, Partition partition, long waitMs, Lookup<T> lookup) {
        this.reader = reader;
        this.partition = partition;
        this.waitMs = waitMs;
        this.lookup = lookup;
    }

    /**
     * Opens the log if necessary. Completes on any thread, and fails with an {@link IOException}.
     */
    static <T> CompletableFuture<T> run(Exchange exchange, Partition partition, Lookup<T> lookup) {
        return run(exchange, partition, 0, lookup);
    }

    /**
     * @param timeoutMs how long the client wants to wait for downloads; 0 if it has not said
     */
    static <T> CompletableFuture<T> run(
            Exchange exchange, Partition partition, long timeoutMs, Lookup<T> lookup) {
        long waitMs = timeoutMs > 0 ? timeoutMs : WAIT_MS;
        var running =
                new RemoteLookup<>(
                        ConnectedReader.of(exchange, partition.id().topic()),
                        partition,
                        waitMs,
                        lookup);
        running.attempt(true);
        return running.done;
    }

    /** Clients retry after the first error, and report the second. Neither resets a consumer. */
    static Errors error(Throwable failure) {
        return RemoteStorageException.of(failure).isPermanent()
                ? Errors.CORRUPT_MESSAGE
                : Errors.KAFKA_STORAGE_ERROR;
    }

    private void attempt(boolean isFirst) {
        var _ =
                partition
                        .open()
                        .whenComplete((view, failure) -> {
                            if (failure != null) {
                                done.completeExceptionally(failure);
                            } else if (!done.isDone()) {
                                attempt(view, isFirst);
                            }
                        });
    }

    private void attempt(PartitionView view, boolean isFirst) {
        try {
            DiskWork<T> read = () -> lookup.in(view);
            done.complete(
                    view.log()
                            .coldReads()
                            .attempt(
                                    reader,
                                    key,
                                    DiskActivity.READ,
                                    read,
                                    read,
                                    () -> AS_READ.execute(() -> attempt(isFirst))));
        } catch (ColdReadException e) {
            // The worker repeats the attempt.
        } catch (NotLoadedException e) {
            if (isFirst) {
                var timeout =
                        partition.loop().schedule(waitMs, () -> done.completeExceptionally(e));
                var _ = done.whenComplete((_, _) -> partition.loop().execute(timeout::cancel));
            }
            // Through the loop, which has then applied the metadata that a missing object
            // refreshed.
            e.whenSettled(() -> partition.loop().execute(() -> attempt(false)));
        } catch (IOException | RuntimeException e) {
            done.completeExceptionally(e);
        }
    }
}
