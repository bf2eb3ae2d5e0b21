package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.search.Search;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.SearchProgress;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Answers a search with one page. A page that takes longer is sent while the search runs, with
 * blanks between the records, so that the search of a client that has gone ends.
 */
final class SearchPages {

    private static final long SEARCH_MS_MAX = 5_000;
    private static final long SILENT_MS_MAX = 500;
    private static final byte[] BEGIN = ascii("{\"records\":[");

    private final Searches searches;
    private final RequestMemory memory;
    private final Clock clock;

    SearchPages(Searches searches, RequestMemory memory, Clock clock) {
        this.searches = searches;
        this.memory = memory;
        this.clock = clock;
    }

    void send(HttpCall call, SearchPlan plan, Encoding encoding)
            throws IOException, InterruptedException {
        try (HeldBytes held = memory.hold();
                Search search = searches.begin(plan)) {
            var found = new FoundRecords(plan.from(), encoding, searches.schemas(), held);
            new Page(call, search, found).send();
        }
    }

    /** One page that is being searched. */
    private final class Page {

        private final HttpCall call;
        private final Search search;
        private final FoundRecords found;
        private final long startMs = clock.nowMs();
        private long writtenMs = startMs;
        private boolean isBegun;
        private boolean hasRecords;

        Page(HttpCall call, Search search, FoundRecords found) {
            this.call = call;
            this.search = search;
            this.found = found;
        }

        void send() throws IOException, InterruptedException {
            while (!search.isEnded() && clock.nowMs() - startMs < SEARCH_MS_MAX) {
                Rejected refusal = search.step(found);
                // A refusal has a status of its own only while nothing was sent.
                boolean hasBegun = search.hasBegun();
                if (refusal != null) {
                    if (hasBegun) {
                        // The page ends early, and the next one begins there and gives the reason.
                        break;
                    }
                    throw new ProblemException(Problem.of(refusal));
                }
                boolean isSilent = hasBegun && clock.nowMs() - writtenMs >= SILENT_MS_MAX;
                if (found.isFull() || isSilent) {
                    search.letGo();
                    writeOn(call.response().getOutputStream());
                    call.response().flushBuffer();
                    writtenMs = clock.nowMs();
                }
            }
            search.letGo();
            end();
        }

        private void writeOn(OutputStream out) throws IOException {
            if (!isBegun) {
                isBegun = true;
                begin();
                out.write(BEGIN);
            }
            if (found.size() == 0) {
                out.write(' ');
                return;
            }
            if (hasRecords) {
                out.write(',');
            }
            hasRecords = true;
            call.caller().uses(QuotaKey.CONSUMER_BYTE_RATE, found.size());
            // A comma follows each record.
            found.writeTo(out, 1);
        }

        private void begin() {
            call.response().setStatus(200);
            call.response().setContentType("application/json");
            call.response().setHeader("Cache-Control", "no-store");
            HttpCall.streams(call.response());
        }

        private void end() throws IOException {
            byte[] end = tail(search);
            if (!isBegun) {
                begin();
                long length = BEGIN.length + Math.max(0, found.size() - 1) + end.length;
                call.response().setContentLengthLong(length);
                isBegun = true;
                call.response().getOutputStream().write(BEGIN);
            }
            if (found.size() > 0) {
                writeOn(call.response().getOutputStream());
            }
            call.response().getOutputStream().write(end);
        }
    }

    private static byte[] tail(Search search) {
        SearchProgress progress = search.progress();
        var out = new JsonBytes(256).ascii("],\"next\":").string(progress.next().toString());
        out.ascii(",\"searched\":{");
        String reason = search.isLimited() ? "limit" : search.isAtEnd() ? "end" : "time";
        return progress.writeTo(out)
                .ascii(",\"reason\":\"")
                .ascii(reason)
                .ascii("\"}}\n")
                .toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
