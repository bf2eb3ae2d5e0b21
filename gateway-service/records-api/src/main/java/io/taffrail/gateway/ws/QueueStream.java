package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueResult;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a queue. Its thread acquires records only when the client has credit, a free
 * slot and room in its connection, because a record that waits here would use up its lock.
 */
final class QueueStream {

    /** How often a subscription that cannot receive checks its locks, quota and permissions. */
    private static final long CHECK_MS = 1_000;

    private final Socket socket;
    private final QueueServices services;
    private final CallerAccess caller;
    private final Command.Work command;
    private final QueueWorker worker;

    // Guarded by this.
    private final Map<String, Long> lockEndsMs = new HashMap<>();
    private final Credit credit;
    private long grantedLockMs;
    private boolean isPaused;

    QueueStream(Socket socket, QueueServices services, CallerAccess caller, Command.Work command) {
        this.socket = socket;
        this.services = services;
        this.caller = caller;
        this.command = command;
        this.worker = new QueueWorker(services, caller, command.topic(), command.group());
        this.credit = new Credit(command.creditRecords(), Credit.UNLIMITED);
    }

    /** Why the subscription cannot start or continue, or null. */
    @Nullable Rejected objection() {
        return worker.queue() instanceof Answer.Refused<?>(Rejected why) ? why : null;
    }

    /** Delivers records until it is stopped, or returns the error that has ended it. */
    @Nullable Rejected run() throws IOException, InterruptedException {
        while (!worker.isStopped()) {
            int wanted = wanted();
            long throttleMs = caller.waitMs(QuotaKey.CONSUMER_BYTE_RATE);
            if (wanted == 0 || throttleMs > 0 || !socket.hasRoom()) {
                Rejected objection = objection();
                if (objection != null) {
                    return objection;
                }
                worker.pause(throttleMs > 0 ? Math.min(throttleMs, CHECK_MS) : CHECK_MS);
                continue;
            }
            Answer<List<String>> result = worker.receive(wanted, command.options(), this::offer);
            if (QueueWorker.isWorthRepeating(result)) {
                worker.awaitRetry(result, Long.MAX_VALUE);
            } else if (result instanceof Answer.Refused<?>(Rejected why)) {
                return why;
            }
        }
        return null;
    }

    /** A slot is also free when its lock has expired: the client may have settled it elsewhere. */
    private synchronized int wanted() {
        long nowMs = services.stopwatchMs();
        lockEndsMs.values().removeIf(endMs -> endMs <= nowMs);
        return isPaused || credit.isExhausted()
                ? 0
                : credit.recordsAllowed(command.options().limit() - lockEndsMs.size());
    }

    private synchronized boolean offer(JsonBytes records, List<String> receipts, long lockMs)
            throws IOException {
        var frame =
                new Frames.Parts(
                        false,
                        ServerFrames.begin("records", command.id()).ascii(",\"records\":["),
                        records.array(),
                        0,
                        records.size(),
                        new JsonBytes(2).ascii("]}"));
        if (worker.isStopped() || isPaused || !socket.offer(frame)) {
            return false;
        }
        long endMs = services.stopwatchMs() + lockMs;
        receipts.forEach(receipt -> lockEndsMs.put(receipt, endMs));
        credit.spend(receipts.size(), records.size());
        grantedLockMs = lockMs;
        return true;
    }

    /** Returns one result for each receipt. */
    CompletableFuture<List<QueueResult>> settle(Settlement requested) {
        boolean isRenewal = requested.kind() == Settlement.Kind.RENEW;
        Settlement asked =
                isRenewal && requested.millis() == QueueCommand.BY_SETTING
                        ? new Settlement(
                                requested.kind(),
                                requested.receipts(),
                                command.options().lockMs(),
                                null)
                        : requested;
        // Forgotten first, so that a close does not release a record whose ack is in flight.
        if (!isRenewal) {
            forget(asked.receipts());
        }
        return worker.settle(asked)
                .thenApply(answer -> {
                    List<QueueResult> results =
                            answer.fold(
                                    each -> each,
                                    why ->
                                            Collections.nCopies(
                                                    asked.receipts().size(),
                                                    QueueResult.failed(why)));
                    if (isRenewal) {
                        extend(asked, results);
                    }
                    wake();
                    return results;
                });
    }

    private synchronized void forget(List<String> receipts) {
        receipts.forEach(lockEndsMs::remove);
    }

    private synchronized void extend(Settlement renewal, List<QueueResult> results) {
        long endMs =
                services.stopwatchMs()
                        + (renewal.millis() == QueueCommand.BY_SETTING
                                ? grantedLockMs
                                : renewal.millis());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).error() == null) {
                lockEndsMs.replace(renewal.receipts().get(i), endMs);
            }
        }
    }

    synchronized void grant(long records, long bytes) {
        credit.add(records, bytes);
        wake();
    }

    synchronized void setPaused(boolean paused) {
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

    /** As when a Kafka consumer closes, each of these deliveries counts as an attempt. */
    void releaseUnsettled() {
        List<String> receipts;
        synchronized (this) {
            receipts = List.copyOf(lockEndsMs.keySet());
        }
        worker.giveBack(receipts, Action.RELEASE, QueueCommand.BY_SETTING);
    }
}
