package io.taffrail.gateway.rest;

import io.taffrail.gateway.access.ReadRight;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.search.Search;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.SearchProgress;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A search as the body of an answer that stays open until it ends. As events it tells how far it
 * is. Lines have records and, at the end, an error; blanks show whether the client is still there.
 */
final class SearchStream implements StreamConnection.Body {

    private static final Logger LOG = LoggerFactory.getLogger(SearchStream.class);

    private static final long PROGRESS_MS = 250;
    private static final long RECORDS_WAIT_MS = 50;
    private static final int RECORDS_WAIT_BYTES = 64 * 1024;

    private final Services services;
    private final ReadRight right;
    private final SearchPlan plan;
    private final Encoding encoding;
    private final boolean isEvents;
    private volatile boolean isStopped;

    /** What every search uses. */
    record Services(Searches searches, RequestMemory memory, OpenStreams streams, Clock clock) {}

    SearchStream(Services services, ReadRight right, SearchPlan plan, Encoding encoding) {
        this.services = services;
        this.right = right;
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
                        // The client has gone.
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

    private void run(OutputStream out) throws IOException, InterruptedException {
        try (HeldBytes held = services.memory().hold();
                Search search = services.searches().begin(plan)) {
            var found =
                    new FoundRecords(plan.from(), encoding, services.searches().schemas(), held);
            if (isEvents) {
                found.raw().raw(RecordStream.RECONNECT);
                tell(found, search);
            }
            write(out, found);
            long toldMs = services.clock().nowMs();
            long writtenMs = toldMs;
            Rejected refusal = null;
            while (refusal == null && !isStopped && !search.isEnded()) {
                refusal = right.objection();
                if (refusal == null) {
                    refusal = search.step(found);
                }
                long nowMs = services.clock().nowMs();
                boolean isTold = nowMs - toldMs < PROGRESS_MS;
                if (!isTold && !search.isEnded()) {
                    tell(found, search);
                    toldMs = nowMs;
                }
                boolean isWaiting = found.size() > 0 && nowMs - writtenMs >= RECORDS_WAIT_MS;
                if (isWaiting || found.isFull() || found.size() >= RECORDS_WAIT_BYTES) {
                    search.letGo();
                    write(out, found);
                    writtenMs = services.clock().nowMs();
                }
            }
            search.letGo();
            if (refusal != null) {
                error(found.raw(), search.progress(), refusal);
            } else if (isEvents && search.isEnded()) {
                String reason = search.isLimited() ? "limit" : "end";
                event(found.raw(), "done", search.progress(), reason);
            }
            write(out, found);
            if (!isEvents && !search.isEnded()) {
                // Without its last chunk the answer is not taken for the whole.
                throw new IncompleteAnswer(
                        refusal == null ? "the gateway is shutting down" : refusal.message());
            }
        }
    }

    private static void write(OutputStream out, FoundRecords found) throws IOException {
        found.writeTo(out, 0);
        out.flush();
    }

    private void tell(FoundRecords found, Search search) {
        if (isEvents) {
            event(found.raw(), "progress", search.progress(), null);
        } else {
            found.raw().raw((byte) ' ');
        }
    }

    private void error(JsonBytes out, SearchProgress progress, Rejected refusal) {
        out.ascii(isEvents ? "event: error\ndata: " : "").ascii("{\"type\":\"error\",\"error\":");
        Problem.of(refusal).appendError(out);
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
