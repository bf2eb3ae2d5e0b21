package io.taffrail.gateway.rest.inbound;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.HttpServletRequest;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits what requests can use before they are verified, and after they are rejected. They have
 * memory and request slots of their own, of which one endpoint gets half. A slow body gives way to
 * a new request, so a silent client cannot block a sender. Thread-safe.
 */
public final class StrangerLimits {

    /** Slows down a client that repeats a rejected request. */
    private static final long REJECTION_DELAY_MS = 250;

    /** A slot includes the memory for this much of a body. */
    private static final int FIRST_BYTES = 16 * 1024;

    // How long the first bytes and the rest can take before the request must give way.
    private static final long FIRST_MS = 1_000;
    private static final long REST_MS = 5_000;

    /** Long enough for a slow body to give way, and shorter than most senders' timeouts. */
    private static final long WAIT_MS = 8_000;

    private static final long RETRY_MS = 20;

    private final Clock clock;
    private final Share all;
    private final Semaphore waiting;
    private final Semaphore delayed;

    /** Guarded by the limits, like the admissions in it. */
    static final class Share {
        private final int requestsMax;
        private final long bytesMax;

        /** The oldest first. */
        private final Set<Admission> admitted = new LinkedHashSet<>();

        private long bytes;

        private Share(int requestsMax, long bytesMax) {
            this.requestsMax = requestsMax;
            this.bytesMax = bytesMax;
        }

        /**
         * @param moreBytes 0 for a slot. A body that exceeds the share is read alone
         */
        private boolean makeRoom(long moreBytes, long nowMs) {
            while (moreBytes == 0
                    ? admitted.size() >= requestsMax
                    : bytes > 0 && bytes + moreBytes > bytesMax) {
                Admission slow =
                        admitted.stream()
                                .filter(each ->
                                        nowMs > each.protectedUntilMs
                                                && (moreBytes == 0 || each.bytes > 0))
                                .findFirst()
                                .orElse(null);
                if (slow == null) {
                    return false;
                }
                slow.close();
                slow.canceller.run();
            }
            return true;
        }
    }

    /** The slot and the memory of one request, until it is verified. */
    final class Admission implements AutoCloseable {
        private final List<Share> shares;
        private final Runnable canceller = RequestConnection.readCanceller();
        private long bytes;
        private long protectedUntilMs;

        private Admission(Share own) {
            this.shares = List.of(own, all);
        }

        /**
         * Reads the body as it was sent, without decompressing it.
         *
         * @throws ProblemException if the body is too large or too slow, or there is no room for it
         */
        byte[] read(HttpServletRequest request, int limitBytes)
                throws IOException, InterruptedException {
            long announced = request.getContentLengthLong();
            if (announced > limitBytes) {
                throw tooLarge(limitBytes);
            }
            await(this::tryEnter);
            byte[] body;
            try {
                body =
                        readUpTo(
                                request.getInputStream(),
                                announced < 0 ? limitBytes + 1 : (int) announced);
            } finally {
                endReading();
            }
            if (body.length > limitBytes) {
                throw tooLarge(limitBytes);
            }
            if (body.length < announced) {
                throw new EOFException("the body is incomplete");
            }
            return body;
        }

        /** For a body that is verified without being held. It gets as much time as any other. */
        InputStream stream(HttpServletRequest request) throws IOException, InterruptedException {
            await(this::tryEnter);
            await(() -> tryReserve(FIRST_BYTES));
            return request.getInputStream();
        }

        private byte[] readUpTo(InputStream in, int capacity)
                throws IOException, InterruptedException {
            byte[] body = new byte[Math.min(capacity, FIRST_BYTES)];
            int size = in.readNBytes(body, 0, body.length);
            if (size == FIRST_BYTES && size < capacity) {
                await(() -> tryReserve(capacity));
                body = Arrays.copyOf(body, capacity);
                size += in.readNBytes(body, size, capacity - size);
            }
            return size == body.length ? body : Arrays.copyOf(body, size);
        }

        private void await(BooleanSupplier attempt) throws InterruptedException {
            if (attempt.getAsBoolean()) {
                return;
            }
            if (waiting.tryAcquire()) {
                try {
                    for (long waitedMs = 0; waitedMs < WAIT_MS; waitedMs += RETRY_MS) {
                        TimeUnit.MILLISECONDS.sleep(RETRY_MS);
                        if (attempt.getAsBoolean()) {
                            return;
                        }
                    }
                } finally {
                    waiting.release();
                }
            }
            throw new ProblemException(
                    Problem.overloaded("too many inbound requests are arriving at once: retry"));
        }

        private boolean tryEnter() {
            synchronized (StrangerLimits.this) {
                long nowMs = clock.stopwatchMs();
                boolean hasRoom = shares.stream().allMatch(share -> share.makeRoom(0, nowMs));
                if (hasRoom) {
                    shares.forEach(share -> share.admitted.add(this));
                    protectedUntilMs = nowMs + FIRST_MS;
                }
                return hasRoom;
            }
        }

        private boolean tryReserve(int wantedBytes) {
            synchronized (StrangerLimits.this) {
                requireAdmitted();
                long nowMs = clock.stopwatchMs();
                boolean hasRoom =
                        shares.stream().allMatch(share -> share.makeRoom(wantedBytes, nowMs));
                if (hasRoom) {
                    bytes = wantedBytes;
                    shares.forEach(share -> share.bytes += wantedBytes);
                    protectedUntilMs = nowMs + REST_MS;
                }
                return hasRoom;
            }
        }

        void endReading() {
            synchronized (StrangerLimits.this) {
                protectedUntilMs = Long.MAX_VALUE;
                requireAdmitted();
            }
        }

        private void requireAdmitted() {
            if (!all.admitted.contains(this)) {
                var _ = Thread.interrupted();
                throw new ProblemException(
                        new Problem(
                                408,
                                408,
                                "too-slow",
                                "Too slow",
                                "the connection was closed, because its body was slow and other requests needed its place",
                                true));
            }
        }

        @Override
        public void close() {
            synchronized (StrangerLimits.this) {
                for (Share share : shares) {
                    share.bytes -= share.admitted.remove(this) ? bytes : 0;
                }
            }
        }
    }

    /**
     * @param bytesMax the memory for unverified bodies
     * @param requestsMax the limit of unverified requests, and of delayed rejections
     */
    public StrangerLimits(long bytesMax, int requestsMax, Clock clock) {
        this.clock = clock;
        this.all = new Share(requestsMax, bytesMax);
        this.waiting = new Semaphore(requestsMax / 2);
        this.delayed = new Semaphore(requestsMax);
    }

    Share newShare() {
        return new Share(all.requestsMax / 2, all.bytesMax / 2);
    }

    /** For the request of this thread. */
    Admission admission(Share own) {
        return new Admission(own);
    }

    static ProblemException tooLarge(int limitBytes) {
        return new ProblemException(
                Problem.tooLarge(
                        "the body has more than %d bytes: raise max.message.bytes of the topic or taffrail.gateway.body-bytes-max, whichever is lower"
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
