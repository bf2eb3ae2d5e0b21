package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.tomcat.RequestConnection;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.zip.ZipException;

/**
 * A request whose records are written while its body is arriving. The request's thread reads the
 * body, a second collects the results, and a third sends the response.
 */
final class Upload {

    /** A response that takes longer is probably waiting for a client that is still sending. */
    private static final Duration RESPONSE_WAIT = Duration.ofSeconds(1);

    private final HttpCall call;
    private final ReportWindow reports;
    private final UploadResponse response;

    /** Reads the body, and sends its records. */
    @FunctionalInterface
    interface Reader {
        void read(ReportWindow reports) throws IOException, InterruptedException;
    }

    Upload(
            HttpCall call,
            WatchedBody body,
            ResultTiming timing,
            int okStatus,
            ReportFormat format,
            Spool spool,
            Consumer<Problem> onRejected) {
        var unread = new UnreadResults(spool, UnreadResults.BYTES_MAX);
        this.call = call;
        this.reports = new ReportWindow(unread, format, timing == ResultTiming.STREAM, onRejected);
        this.response = new UploadResponse(call, body, timing, okStatus, format, reports, unread);
    }

    /**
     * @param onAbandoned runs if the client has left after an early status
     */
    void run(Reader reader, Runnable onAbandoned) throws IOException, InterruptedException {
        response.open();
        try (var _ = RequestConnection.suspendWriteTimeout()) {
            Thread.ofVirtual().name("upload-results").start(reports::run);
            read(reader, Thread.ofVirtual().name("upload-response").start(response::run));
        }
        if (response.isAbandoned()) {
            onAbandoned.run();
        }
        response.requireComplete();
    }

    private void read(Reader reader, Thread responder) throws InterruptedException {
        Problem problem = Problem.internalError();
        try {
            reader.read(reports);
            problem = null;
        } catch (ProblemException e) {
            problem = e.problem();
        } catch (IOException e) {
            problem = unreadable(e);
        } finally {
            reports.end(problem);
            if (problem != null && !responder.join(RESPONSE_WAIT)) {
                discardBodyWhile(responder);
            }
            responder.join();
        }
    }

    private Problem unreadable(IOException cause) {
        boolean isCompressed = call.header("Content-Encoding") != null;
        return isCompressed && (cause instanceof ZipException || cause instanceof EOFException)
                ? RequestBody.invalidEncoding(call.request()).problem()
                : Problem.badRequest(
                        "the body is incomplete: send the lines that have no result again");
    }

    private void discardBodyWhile(Thread responder) {
        byte[] part = new byte[HeldBytes.FIRST_BYTES];
        try {
            InputStream rest = call.request().getInputStream();
            while (responder.isAlive() && rest.read(part) >= 0) {
                Thread.yield();
            }
        } catch (IOException e) {
            // The client has disconnected, so the response fails too.
        }
    }
}
