package io.taffrail.broker.schema;

import io.taffrail.broker.schema.SchemaLog.Bounds;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the schema registry's topic: every few seconds while a local topic requires schemas, and
 * immediately on request. A caller may reject a record based on the result, so all schemas
 * registered before the request must be known. The reader therefore refreshes the leader from the
 * controller, requests the end offset from the leader, and reads up to it.
 *
 * <p>Thread-safe; all work runs on its loop.
 */
public final class RegistryReader {

    /**
     * Long enough for a leader election; producers retry the records that are rejected after it.
     */
    private static final long WAIT_MS_MAX = 5_000;

    private static final long RETRY_MS = 50;

    /**
     * The minimum pause between two requested reads, because a producer may keep sending an
     * unregistered schema.
     */
    private static final long PAUSE_MS = 5;

    /** The periodic refresh is needed only to detect permanent deletions. */
    private static final long REFRESH_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(RegistryReader.class);

    private final Loop loop;
    private final SchemaLog log;
    private final Supplier<CompletableFuture<Boolean>> refreshMetadata;

    private final List<CatchUpRequest> requests = new ArrayList<>();
    private RegistryCopy copy = RegistryCopy.NOTHING;
    private boolean isFollowing;
    private boolean isReading;
    private boolean isFailing;
    private Loop.Timer refreshing = () -> {};

    /** Written by the loop, read by any thread. */
    private volatile RegistryImage image = RegistryImage.EMPTY;

    private record CatchUpRequest(CompletableFuture<Boolean> result, Loop.Timer timeout) {}

    /**
     * @param loop a dedicated loop, because the first read may take long
     * @param refreshMetadata refreshes the metadata from the controller; completes with false if
     *     there is no response
     */
    public RegistryReader(
            Loop loop, SchemaLog log, Supplier<CompletableFuture<Boolean>> refreshMetadata) {
        this.loop = loop;
        this.log = log;
        this.refreshMetadata = refreshMetadata;
    }

    /** The most recently read state. */
    RegistryImage image() {
        return image;
    }

    /** Starts following the registry, because a topic requires schemas. */
    void begin() {
        loop.execute(() -> {
            isFollowing = true;
            refresh();
        });
    }

    /** Stops following the registry, because no topic requires schemas. */
    void end() {
        loop.execute(() -> {
            isFollowing = false;
            refreshing.cancel();
            copy = RegistryCopy.NOTHING;
            image = RegistryImage.EMPTY;
        });
    }

    private void refresh() {
        refreshing.cancel();
        refreshing = loop.schedule(REFRESH_MS, this::refresh);
        if (!isReading) {
            read();
        }
    }

    /**
     * Completes with true when all schemas registered so far are known, or with false after a
     * timeout.
     */
    CompletableFuture<Boolean> catchUp() {
        var result = new CompletableFuture<Boolean>();
        loop.execute(() -> {
            requests.add(
                    new CatchUpRequest(result, loop.schedule(WAIT_MS_MAX, () -> giveUp(result))));
            if (!isReading) {
                read();
            }
        });
        return result;
    }

    private void giveUp(CompletableFuture<Boolean> result) {
        requests.removeIf(request -> request.result() == result);
        result.complete(false);
    }

    private void read() {
        isReading = true;
        List<CatchUpRequest> pending = List.copyOf(requests);
        CompletableFuture<Boolean> refreshed =
                pending.isEmpty() ? CompletableFuture.completedFuture(true) : refreshMetadata.get();
        refreshed
                .thenCompose(isKnown ->
                        isKnown
                                ? log.bounds()
                                : CompletableFuture.<Optional<Bounds>>failedFuture(
                                        new IllegalStateException("no controller is responding")))
                .whenComplete((bounds, failure) ->
                        loop.execute(() -> {
                            if (failure == null) {
                                readOn(pending, bounds, copy.within(bounds));
                            } else {
                                tryAgain(failure);
                            }
                        }));
    }

    private void readOn(List<CatchUpRequest> pending, Optional<Bounds> bounds, RegistryCopy soFar) {
        if (isFollowing) {
            copy = soFar;
        }
        if (bounds.isEmpty() || soFar.nextOffset() >= bounds.get().endOffset()) {
            finish(pending);
            return;
        }
        // Treat a thrown exception as a failed read, not as a bug in the loop.
        CompletableFuture.completedFuture(bounds.get())
                .thenCompose(within -> log.read(within, soFar.nextOffset()))
                .whenComplete((batches, failure) ->
                        loop.execute(() -> {
                            if (failure == null) {
                                take(pending, bounds, soFar, batches);
                            } else {
                                tryAgain(failure);
                            }
                        }));
    }

    private void take(
            List<CatchUpRequest> pending,
            Optional<Bounds> bounds,
            RegistryCopy soFar,
            ByteBuffer batches) {
        try {
            RegistryCopy next = soFar.with(batches);
            if (next.nextOffset() > soFar.nextOffset()) {
                readOn(pending, bounds, next);
            } else {
                tryAgain(
                        new IllegalStateException(
                                "no data was returned at offset " + soFar.nextOffset()));
            }
        } catch (CorruptBatchException e) {
            tryAgain(e);
        }
    }

    private void finish(List<CatchUpRequest> pending) {
        image = copy.image();
        isFailing = false;
        if (pending.isEmpty()) {
            endRead();
            return;
        }
        loop.schedule(PAUSE_MS, this::endRead);
        requests.removeAll(pending);
        for (CatchUpRequest request : pending) {
            request.timeout().cancel();
            request.result().complete(true);
        }
    }

    private void endRead() {
        isReading = false;
        if (!requests.isEmpty()) {
            read();
        }
    }

    /** Retries shortly if a request is waiting, otherwise at the next refresh. */
    private void tryAgain(Throwable failure) {
        if (!isFailing) {
            isFailing = true;
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            LOG.warn("{} is currently unreadable: {}", SchemaLog.TOPIC, cause.toString());
        }
        if (requests.isEmpty()) {
            isReading = false;
        } else {
            loop.schedule(RETRY_MS, this::read);
        }
    }
}
