package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.rest.connection.StreamConnection;
import io.taffrail.gateway.search.Search;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.SearchProgress;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A search as the body of a streaming response. Server-sent events include progress reports. NDJSON
 * contains only records and possibly a final error, with spaces to detect a disconnected client.
 */
public final class SearchStream implements StreamConnection.Body {

    private static final Logger LOG = LoggerFactory.getLogger(SearchStream.class);

    private static final long PROGRESS_MS = 250;
    private static final long RECORDS_WAIT_MS = 50;
    private static final int RECORDS_WAIT_BYTES = 64 * 1024;

    private final Services services;
    private final ReadPermission permission;
    private final SearchPlan plan;
    private final Encoding encoding;
    private final boolean isEvents;
    private final Spool spool;
    private volatile Searches.Permit slot = () -> {};
    private volatile boolean isStopped;

    // Owned by the thread of the stream.
    private @Nullable FutureEnd futureEnd;
    private SearchProgress earlier;
    private @Nullable FoundRecords unsent;

    /** The services that every search uses. */
    public record Services(
            Searches searches,
            RequestMemory memory,
            OpenStreams streams,
            Supplier<MetadataImage> image,
            Clock clock) {}

    /**
     * @param spool stores the output for a stalled client
     */
    SearchStream(
            Services services,
            ReadPermission permission,
            SearchPlan plan,
            Encoding encoding,
            @Nullable FutureEnd futureEnd,
            Spool spool) {
        this.spool = spool;
        this.futureEnd = futureEnd;
        this.earlier = new SearchProgress(0, 0, 0, 0, plan.from());
        this.services = services;
        this.permission = permission;
        this.plan = plan;
        this.encoding = encoding;
        this.isEvents = encoding.framing() == Framing.EVENT;
    }

    @Override
    public CompletableFuture<Void> start(OutputStream out) {
        CompletableFuture<Void> left = services.streams().opened(this::stop);
        var over = new CompletableFuture<Void>();
        Thread.ofVirtual()
                .name("search-stream")
                .start(() -> {
                    try {
                        run(out);
                        over.complete(null);
                    } catch (IOException e) {
                        // The client has disconnected.
                        over.completeExceptionally(e);
                    } catch (InterruptedException | RuntimeException | Error e) {
                        LOG.error("a search failed", e);
                        over.completeExceptionally(e);
                    } finally {
                        left.complete(null);
                    }
                });
        return over;
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    /** A search for a stalled client uses almost no CPU, and must not block other searches. */
    void releaseWhenStalled(Searches.Permit held) {
        slot = held;
    }

    @Override
    public void stalled() throws IOException {
        slot.close();
        if (unsent != null) {
            unsent.moveTo(spool);
        }
    }

    private void run(OutputStream out) throws IOException, InterruptedException {
        try (HeldBytes held = services.memory().hold()) {
            var found =
                    new FoundRecords(plan.from(), encoding, services.searches().schemas(), held);
            unsent = found;
            if (isEvents) {
                found.raw().raw(RecordStream.RECONNECT);
            }
            Rejection rejection = send(plan, found, out);
            while (rejection == null && !isStopped && !isLimited() && futureEnd != null) {
                FutureEnd end = futureEnd;
                if (!isEvents) {
                    found.raw().raw((byte) ' ');
                }
                write(out, found);
                end.pause();
                if (end.isReached(services.clock().nowMs())) {
                    futureEnd = null;
                }
                rejection =
                        switch (end.nextRange(permission, plan, earlier)) {
                            case CallResult.Success<SearchPlan>(SearchPlan range) ->
                                    send(range, found, out);
                            case CallResult.Failure<SearchPlan>(Rejection why) -> why;
                        };
            }
            finish(rejection, found, out);
        }
    }

    private boolean isLimited() {
        return earlier.found() >= plan.limit();
    }

    /** Returns why the range could not be read to its end, or null. */
    private @Nullable Rejection send(SearchPlan range, FoundRecords found, OutputStream out)
            throws IOException, InterruptedException {
        try (Search search = services.searches().begin(range)) {
            if (isEvents) {
                reportProgress(found, search);
            }
            write(out, found);
            long reportedMs = services.clock().stopwatchMs();
            long writtenMs = reportedMs;
            Rejection rejection = null;
            while (rejection == null && !isStopped && !search.isEnded()) {
                rejection = rejection(range);
                if (rejection == null) {
                    rejection = search.step(found);
                }
                long nowMs = services.clock().stopwatchMs();
                boolean isReported = nowMs - reportedMs < PROGRESS_MS;
                if (!isReported && !search.isEnded()) {
                    reportProgress(found, search);
                    reportedMs = nowMs;
                }
                boolean isWaiting = found.size() > 0 && nowMs - writtenMs >= RECORDS_WAIT_MS;
                if (isWaiting || found.isFull() || found.size() >= RECORDS_WAIT_BYTES) {
                    search.releaseMemory();
                    write(out, found);
                    writtenMs = services.clock().stopwatchMs();
                }
            }
            earlier = earlier.plus(search.progress());
            return rejection;
        }
    }

    /** Fetches use topic names, and a topic may have been recreated while a write was blocked. */
    private @Nullable Rejection rejection(SearchPlan range) {
        Rejection rejection = permission.rejection();
        for (String topic : permission.topics()) {
            if (rejection == null) {
                rejection = range.from().rejection(topic, services.image().get());
            }
        }
        return rejection;
    }

    private void finish(@Nullable Rejection rejection, FoundRecords found, OutputStream out)
            throws IOException {
        boolean isComplete =
                rejection == null
                        && (isLimited()
                                || (futureEnd == null && earlier.records() == earlier.total()));
        if (rejection != null) {
            error(found.raw(), earlier, rejection);
        } else if (isEvents && isComplete) {
            event(found.raw(), "done", earlier, isLimited() ? "limit" : "end");
        }
        write(out, found);
        if (!isEvents && !isComplete) {
            // Without the last chunk, the client does not treat the response as complete.
            throw new IncompleteResponseException(
                    rejection == null ? "the gateway is shutting down" : rejection.message());
        }
    }

    private static void write(OutputStream out, FoundRecords found) throws IOException {
        found.writeTo(out, 0);
        out.flush();
    }

    private void reportProgress(FoundRecords found, Search search) {
        if (isEvents) {
            event(found.raw(), "progress", earlier.plus(search.progress()), null);
        } else {
            found.raw().raw((byte) ' ');
        }
    }

    private void error(JsonBytes out, SearchProgress progress, Rejection rejection) {
        out.ascii(isEvents ? "event: error\ndata: " : "").ascii("{\"type\":\"error\",\"error\":");
        Problem.of(rejection).appendError(out);
        out.ascii(",\"next\":").string(progress.next().toString());
        out.ascii(isEvents ? "}\n\n" : "}\n");
    }

    private static void event(
            JsonBytes out, String type, SearchProgress progress, @Nullable String reason) {
        String next = progress.next().toString();
        out.ascii("id: ").ascii(next).ascii("\nevent: ").ascii(type).ascii("\ndata: {");
        progress.writeTo(out).ascii(",\"next\":").string(next);
        if (reason != null) {
            out.ascii(",\"reason\":").string(reason);
        }
        out.ascii("}\n\n");
    }
}
