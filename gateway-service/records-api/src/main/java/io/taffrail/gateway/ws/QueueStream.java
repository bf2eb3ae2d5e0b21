package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.QueueSession;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.WorkerSession.Step;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a queue. Its thread acquires records only when the client has credit, a free
 * slot and a writable connection, because the lock of a record would expire while it waits here.
 */
final class QueueStream {

    /** How often a subscription that cannot receive checks its locks, quota and permissions. */
    private static final long CHECK_MS = 1_000;

    private final Socket socket;
    private final QueueServices services;
    private final CallerAccess caller;
    private final Command.Work command;
    private final QueueWorker worker;
    private final QueueSession session;

    // Guarded by this.
    private final Credit credit;
    private boolean isPaused;

    // The latest delivery, which is the only one that can be unsent. Owned by the thread.
    private List<Job> lastJobs = List.of();
    private long lastPosition;
    private long grantedLockMs;

    QueueStream(
            Socket socket,
            QueueServices services,
            CallerAccess caller,
            Command.Work command,
            QueueWorker worker) {
        this.socket = socket;
        this.services = services;
        this.caller = caller;
        this.command = command;
        this.worker = worker;
        this.session = worker.session();
        this.credit = new Credit(command.creditRecords(), Credit.UNLIMITED);
    }

    /** Delivers records until it is stopped, or returns the error that ended it. */
    @Nullable Rejection run() throws IOException, InterruptedException {
        if (wanted() == 0) {
            // Find or create the queue now, so that later credit does not recreate a deleted queue.
            var _ = worker.receive(0, command.options(), this::offer);
        }
        Rejection error = null;
        while (error == null && !worker.isStopped()) {
            int wanted = wanted();
            long throttleMs = caller.waitMs(QuotaKey.CONSUMER_BYTE_RATE);
            error =
                    wanted > 0 && throttleMs <= 0 && socket.isWritable()
                            ? deliver(wanted)
                            : idle(throttleMs);
        }
        return error;
    }

    private @Nullable Rejection deliver(int wanted) throws IOException, InterruptedException {
        CallResult<List<String>> result = worker.receive(wanted, command.options(), this::offer);
        boolean isWorthRepeating = QueueWorker.shouldRetry(result);
        if (!isWorthRepeating && result instanceof CallResult.Failure<?>(Rejection why)) {
            return why;
        }
        HeldLocks heldLocks = session.heldLocks();
        if (heldLocks.room(command.options().limit()) == 0) {
            boolean isHanging = heldLocks.isSilent() && heldLocks.records() == 0 && wanted() > 0;
            // A command ends the wait, and shows that the client is active.
            return !worker.pause(CHECK_MS) && isHanging ? inactivityError() : null;
        }
        if (isWorthRepeating) {
            worker.awaitRetry(result, Long.MAX_VALUE, socket::isClosed);
        }
        return null;
    }

    private @Nullable Rejection idle(long throttleMs) throws InterruptedException {
        if (!worker.pause(throttleMs > 0 ? Math.min(throttleMs, CHECK_MS) : CHECK_MS)) {
            session.refresh();
        }
        return worker.queue() instanceof CallResult.Failure<?>(Rejection why) ? why : null;
    }

    private synchronized int wanted() {
        return isPaused || credit.isExhausted()
                ? 0
                : credit.recordsAllowed(command.options().limit());
    }

    private Rejection inactivityError() {
        return new Rejection(
                ErrorCode.INVALID_RECORD_STATE,
                "no record of this subscription was settled within its lock of %d ms: subscribe again, and settle or renew each record, or use a longer lock"
                        .formatted(grantedLockMs));
    }

    private synchronized boolean offer(JsonBytes records, List<Job> jobs, long lockMs)
            throws IOException {
        var frame =
                new WebSocketFrames.Parts(
                        false,
                        ServerFrames.begin("records", command.id()).ascii(",\"records\":["),
                        records.array(),
                        0,
                        records.size(),
                        new JsonBytes(2).ascii("]}"));
        long startPosition = socket.position();
        if (worker.isStopped() || isPaused || !socket.offer(frame, 0)) {
            return false;
        }
        lastJobs = jobs;
        lastPosition = startPosition + records.size();
        credit.spend(jobs.size(), records.size());
        grantedLockMs = lockMs;
        return true;
    }

    /** Returns one result for each receipt. */
    CompletableFuture<List<QueueResult>> settle(Settlement requested) {
        boolean isRenewal = requested.kind() == Settlement.Kind.RENEW;
        Settlement effective =
                isRenewal && requested.millis() == QueueCommand.GROUP_DEFAULT
                        ? new Settlement(
                                requested.kind(),
                                requested.receipts(),
                                command.options().lockMs(),
                                null)
                        : requested;
        session.onCommand();
        return worker.settle(effective)
                .thenApply(response -> {
                    List<QueueResult> results =
                            response.fold(
                                    each -> each,
                                    why ->
                                            Collections.nCopies(
                                                    effective.receipts().size(),
                                                    QueueResult.failed(why)));
                    wake();
                    return results;
                });
    }

    synchronized void grant(long records, long bytes) {
        session.onCommand();
        credit.add(records, bytes);
        wake();
    }

    synchronized void setPaused(boolean paused) {
        session.onCommand();
        isPaused = paused;
        wake();
    }

    void wake() {
        worker.wake();
    }

    /** No record is sent after this returns. */
    synchronized void stop() {
        worker.stop();
    }

    /**
     * As when a Kafka consumer closes, each of these deliveries counts as an attempt, unless the
     * gateway is shutting down or has not sent it.
     */
    void releaseUnsettled() {
        if (!socket.isWritten(lastPosition)) {
            worker.returnUndelivered(lastJobs.stream().map(Job::receipt).toList(), 0);
        }
        session.close(services.streams().isEnding() ? Step.RETURN : Step.RELEASE).join();
    }
}
