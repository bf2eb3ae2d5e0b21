package io.taffrail.gateway.rest.inbound;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.HttpServletRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits what requests can use before they are verified, and after they are rejected. They have
 * memory and request slots of their own, of which one endpoint gets half. Thread-safe.
 */
public final class StrangerLimits {

    /** Slows down a client that repeats a rejected request. */
    private static final long REJECTION_DELAY_MS = 250;

    private static final long MEMORY_WAIT_MS = 5_000;
    private static final long BODY_TIMEOUT_MS = 30_000;
    private static final int SMALL_BYTES = 16 * 1024;

    private final Clock clock;
    private final long bytesMax;
    private final int requestsMax;
    private final Share all;
    private final Semaphore delayed;

    record Share(Semaphore requests, MemoryBudget memory) {
        Share(int requestsMax, long bytesMax) {
            this(
                    new Semaphore(requestsMax),
                    new MemoryBudget(bytesMax, SMALL_BYTES, requestsMax, MEMORY_WAIT_MS));
        }
    }

    /** The resources of one request, until it is verified. */
    static final class Admission implements AutoCloseable {
        private final List<Runnable> releases = new ArrayList<>(4);

        private void enter(Share share, long bytes) throws InterruptedException {
            if (share.requests().tryAcquire()) {
                releases.add(share.requests()::release);
                if (share.memory().take(bytes)
                        instanceof CallResult.Success<ReservedMemory>(var reserved)) {
                    releases.add(reserved::close);
                    return;
                }
            }
            throw new ProblemException(
                    Problem.overloaded("too many inbound requests are arriving at once: retry"));
        }

        @Override
        public void close() {
            releases.forEach(Runnable::run);
            releases.clear();
        }
    }

    /**
     * @param bytesMax the memory for unverified bodies
     * @param requestsMax the limit of unverified requests, and of delayed rejections
     */
    public StrangerLimits(long bytesMax, int requestsMax, Clock clock) {
        this.clock = clock;
        this.bytesMax = bytesMax;
        this.requestsMax = requestsMax;
        this.all = new Share(requestsMax, bytesMax);
        this.delayed = new Semaphore(requestsMax);
    }

    Share newShare() {
        return new Share(requestsMax / 2, bytesMax / 2);
    }

    /**
     * Reads the body as it was sent, without decompressing it.
     *
     * @param admission holds the body's memory afterwards
     * @throws ProblemException if the body is too large or too slow, or gets no memory
     */
    byte[] read(HttpServletRequest request, int limitBytes, Share own, Admission admission)
            throws IOException, InterruptedException {
        long announced = request.getContentLengthLong();
        if (announced > limitBytes) {
            throw tooLarge(limitBytes);
        }
        int capacity = announced < 0 ? limitBytes + 1 : (int) announced;
        admission.enter(own, capacity);
        admission.enter(all, capacity);
        long deadlineMs = clock.stopwatchMs() + BODY_TIMEOUT_MS;
        InputStream in = request.getInputStream();
        byte[] body = new byte[Math.min(capacity, SMALL_BYTES)];
        int size = 0;
        while (size < capacity) {
            if (size == body.length) {
                body = Arrays.copyOf(body, capacity);
            }
            int read = in.read(body, size, body.length - size);
            if (read < 0) {
                break;
            }
            size += read;
            if (clock.stopwatchMs() > deadlineMs) {
                throw new ProblemException(
                        new Problem(
                                408,
                                408,
                                "timed-out",
                                "Timed out",
                                "the body did not arrive within %d ms: retry"
                                        .formatted(BODY_TIMEOUT_MS),
                                true));
            }
        }
        if (size > limitBytes) {
            throw tooLarge(limitBytes);
        }
        if (size < announced) {
            throw new EOFException("the body is incomplete");
        }
        return size == body.length ? body : Arrays.copyOf(body, size);
    }

    private static ProblemException tooLarge(int limitBytes) {
        return new ProblemException(
                Problem.tooLarge(
                        "the body has more than %d bytes: raise max.message.bytes of the topic, up to taffrail.gateway.body-bytes-max"
                                .formatted(limitBytes)));
    }

    /** Call it before the response. If too many are waiting, the client must reconnect instead. */
    void delayRejection(HttpCall call) throws InterruptedException {
        if (!delayed.tryAcquire()) {
            call.response().setHeader("Connection", "close");
            return;
        }
        try {
            TimeUnit.MILLISECONDS.sleep(REJECTION_DELAY_MS);
        } finally {
            delayed.release();
        }
    }
}
