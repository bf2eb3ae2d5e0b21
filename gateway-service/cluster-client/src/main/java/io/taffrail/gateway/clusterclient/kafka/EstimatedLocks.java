package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.Received;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The gateway's estimate of a worker's locks. Used only below {@link RulesLevels#WORKER_SESSIONS},
 * where leaders do not report them. Thread-safe.
 */
final class EstimatedLocks {

    private record Lock(Job job, long endMs, long commands, boolean isLastAttempt) {}

    private final Map<String, Lock> byReceipt = new HashMap<>();
    private long lockMs;
    private long silentAtCommands = -1;

    /**
     * @param requestedMs precedes the lock, so that it expires here before it does at the leader
     */
    synchronized void add(Received received, int deliveryLimit, long commands, long requestedMs) {
        List<Job> jobs = received.jobs();
        Set<List<Long>> positions =
                jobs.stream().map(EstimatedLocks::position).collect(Collectors.toSet());
        byReceipt.values().removeIf(lock -> positions.contains(position(lock.job)));
        lockMs = received.lockMs();
        for (Job job : jobs) {
            byReceipt.put(
                    job.receipt(),
                    new Lock(
                            job,
                            requestedMs + lockMs,
                            commands,
                            job.deliveryCount() >= deliveryLimit));
        }
    }

    private static List<Long> position(Job job) {
        return List.of((long) job.partition(), job.offset());
    }

    synchronized void onSettled(
            String receipt, Action action, long millis, QueueResult result, long nowMs) {
        if (action == Action.RENEW && result.error() == null) {
            long endMs = nowMs + (millis < 0 ? lockMs : millis);
            byReceipt.computeIfPresent(
                    receipt,
                    (_, lock) -> new Lock(lock.job, endMs, lock.commands, lock.isLastAttempt));
        } else if (action != Action.RENEW
                && (result.error() == null
                        || result.hasFailedWith(ErrorCode.INVALID_RECORD_STATE))) {
            byReceipt.remove(receipt);
        }
    }

    synchronized HeldLocks heldLocks(long commands, long nowMs) {
        boolean hasLastAttempt = false;
        for (var locks = byReceipt.values().iterator(); locks.hasNext(); ) {
            Lock lock = locks.next();
            if (lock.endMs <= nowMs) {
                silentAtCommands = Math.max(silentAtCommands, lock.commands);
                locks.remove();
            } else {
                hasLastAttempt |= lock.isLastAttempt;
            }
        }
        return new HeldLocks(byReceipt.size(), hasLastAttempt, silentAtCommands == commands, false);
    }

    synchronized List<String> receipts() {
        return List.copyOf(byReceipt.keySet());
    }
}
