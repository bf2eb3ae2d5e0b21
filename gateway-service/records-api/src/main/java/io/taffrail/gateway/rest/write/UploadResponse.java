package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.rest.write.ReportWindow.Totals;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends the status and the results of an upload. It runs on a thread of its own, so that a client
 * that is not reading does not block its own records.
 */
final class UploadResponse {

    /**
     * A client that waits for each result looks like one that pauses. This is longer than the usual
     * pauses, and shorter than the usual read timeouts.
     */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(3);

    private static final int PAUSE_STEPS = 30;
    private static final Duration STEP = FIRST_PAUSE.dividedBy(PAUSE_STEPS);

    /** A faster upload is a file, whose sender wants the final status. */
    private static final int SLOW_LINES_MAX = 1_000;

    private final HttpCall call;
    private final WatchedBody body;
    private final ResultTiming timing;
    private final int okStatus;
    private final ReportFormat format;
    private final ReportWindow reports;
    private final UnreadResults unread;

    private final boolean isCurl;

    private volatile @Nullable IOException failure;
    private volatile boolean hasStartedEarly;

    UploadResponse(
            HttpCall call,
            WatchedBody body,
            ResultTiming timing,
            int okStatus,
            ReportFormat format,
            ReportWindow reports,
            UnreadResults unread) {
        this.call = call;
        this.body = body;
        this.timing = timing;
        this.okStatus = okStatus;
        this.format = format;
        this.reports = reports;
        this.unread = unread;
        this.isCurl = isCurl(call);
    }

    /** Unlike a library's caller, curl always reads the whole response, and reports an abort. */
    private static boolean isCurl(HttpCall call) {
        String agent = call.header("User-Agent");
        return agent != null && agent.startsWith("curl/");
    }

    /** Called before the body is read. */
    void open() throws IOException {
        if (timing == ResultTiming.STREAM) {
            startEarly();
        }
    }

    void run() {
        try {
            if (timing == ResultTiming.STREAM) {
                sendResults();
            } else if (timing == ResultTiming.AUTO
                    && (isCurl ? awaitSlowStart() : awaitPauseAfterFirstLine())) {
                startEarly();
                if (!sendResults().isSuccess()) {
                    // The client did not request an early status, and may check nothing else.
                    throw new IncompleteResponseException(
                            "the upload got status 200 before its end, and was not stored completely");
                }
            } else {
                sendAtTheEnd(reports.awaitEnd());
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            // The records that have been sent are still written.
            reports.abort();
            unread.discard();
        }
    }

    /**
     * Called after {@link #run}.
     *
     * @throws IOException if the response must not look complete, or the client has disconnected
     */
    void requireComplete() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /** False once a second line or the end has arrived. */
    private boolean awaitPauseAfterFirstLine() throws InterruptedException {
        long read = WatchedBody.NOT_WAITING;
        int silentSteps = 0;
        while (silentSteps < PAUSE_STEPS && reports.staysWithin(1, STEP)) {
            long before = read;
            read =
                    body.isAtLineEnd() && !reports.staysWithin(0, Duration.ZERO)
                            ? body.waitingRead()
                            : WatchedBody.NOT_WAITING;
            silentSteps =
                    read == WatchedBody.NOT_WAITING ? 0 : read == before ? silentSteps + 1 : 1;
        }
        return silentSteps == PAUSE_STEPS;
    }

    /** Counts only the time in which the gateway waits for the client. */
    private boolean awaitSlowStart() throws InterruptedException {
        int waitingSteps = 0;
        while (waitingSteps < PAUSE_STEPS && reports.staysWithin(SLOW_LINES_MAX, STEP)) {
            if (body.waitingRead() != WatchedBody.NOT_WAITING) {
                waitingSteps++;
            }
        }
        return waitingSteps == PAUSE_STEPS;
    }

    /** Whether the client may have taken the status for that of the whole body. */
    boolean isAbandoned() {
        return hasStartedEarly && !isCurl && body.isBroken();
    }

    private void startEarly() throws IOException {
        hasStartedEarly = true;
        start(200);
        HttpCall.disableProxyBuffering(call.response());
        call.response().flushBuffer();
    }

    private void start(int status) {
        call.response().setStatus(status);
        call.response().setContentType(format.mediaType());
    }

    private void sendAtTheEnd(Totals totals) throws IOException, InterruptedException {
        if (!format.isAlwaysOk()
                && totals.isSuccess()
                && "minimal".equals(call.preference("return"))) {
            call.empty(okStatus == 200 ? 204 : okStatus);
            return;
        }
        Problem problem = totals.ofRequest();
        if (format.isAlwaysOk()) {
            start(200);
        } else if (problem == null) {
            start(totals.isSuccess() ? okStatus : 207);
        } else {
            start(problem.status());
            if (problem.retryable()) {
                call.response().setHeader("Retry-After", Long.toString(problem.retryAfterS()));
            }
        }
        if (sendUnread() == 0 && unread.isLost()) {
            var all = new JsonBytes(128);
            format.omitted(all, totals.okCount(), totals.failedCount());
            sendSummary(all, totals);
        } else {
            sendResults();
        }
    }

    private Totals sendResults() throws IOException, InterruptedException {
        sendUnread();
        if (unread.isLost()) {
            throw new IncompleteResponseException(
                    "the space for unread output is full, so results of the upload were discarded");
        }
        Totals totals = reports.awaitEnd();
        sendSummary(new JsonBytes(128), totals);
        return totals;
    }

    /** Returns the number of bytes. */
    private long sendUnread() throws IOException, InterruptedException {
        long count = 0;
        for (byte[] results = unread.take(); results != null; results = unread.take()) {
            send(results, results.length);
            count += results.length;
        }
        return count;
    }

    private void sendSummary(JsonBytes lines, Totals totals) throws IOException {
        format.ended(lines, totals.okCount(), totals.failedCount(), totals.endedBy());
        send(lines.array(), lines.size());
    }

    private void send(byte[] bytes, int length) throws IOException {
        OutputStream out = call.response().getOutputStream();
        out.write(bytes, 0, length);
        out.flush();
    }
}
