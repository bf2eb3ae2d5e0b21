package io.taffrail.gateway.erasure;

import static io.taffrail.gateway.erasure.ErasedLogs.failure;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.ScheduledRecord;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Cancels the pending records that an erasure removes. Without a tombstone, an older record of the
 * same id would become pending. Each tombstone names the record that it follows, so it needs no
 * owner, and cannot cancel another key's record that has taken the id.
 */
final class ScheduleCancellation {
    /** The memory for ids. Further ones take another pass. */
    static final int HEAP_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 150;
    private static final int WRITES_IN_FLIGHT = 64;
    private static final int WRITE_TIMEOUT_MS = 5_000;
    private static final int ROUNDS_MAX = 20;

    /** A little over a minute, which is the default timeout of a transaction. */
    private static final int POLLS_MAX = 80;

    private final ErasedLogs logs;
    private final ConditionalWriter writer;
    private final Clock clock;
    private final TopicImage schedule;
    private final KeyForms forms;
    private final Progress progress;

    /** The offset of each id's pending record. */
    private final Map<ByteBuffer, Long> pending = new HashMap<>();

    private long bytes;
    private long firstSkipped = Long.MAX_VALUE;

    ScheduleCancellation(
            ErasedLogs logs,
            ConditionalWriter writer,
            Clock clock,
            TopicImage schedule,
            KeyForms forms,
            Progress progress) {
        this.logs = logs;
        this.writer = writer;
        this.clock = clock;
        this.schedule = schedule;
        this.forms = forms;
        this.progress = progress;
    }

    /** Afterwards, each of the keys' records below the offset is cancelled or is in its topic. */
    void cancelBelow(long endOffset) throws InterruptedException {
        for (long from = 0; from < endOffset; from = firstSkipped) {
            firstSkipped = Long.MAX_VALUE;
            long position = follow(from, endOffset);
            // The log decides: a write can lose against a delivery, which can then abort.
            for (int round = 1; !pending.isEmpty(); round++) {
                int before = pending.size();
                String obstacle = writeTombstones(position);
                position = follow(position, endOffset);
                round = pending.size() < before ? 0 : round;
                if (round == ROUNDS_MAX) {
                    throw failure(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "%d pending records in %s could not be cancelled, so the erasure cannot start: %s"
                                    .formatted(before, schedule.name(), obstacle));
                } else if (round > 0) {
                    logs.pause(round);
                }
            }
        }
    }

    /** Applies the log up to its current end, and returns that. */
    private long follow(long from, long endOffset) throws InterruptedException {
        long to = logs.ends(schedule).getFirst().offset();
        for (int poll = 1; stableOffset() < to; poll++) {
            if (poll == POLLS_MAX) {
                throw failure(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "%s has an open transaction, so the erasure cannot start: retry, or find it with `taffrail transaction list`"
                                .formatted(schedule.name()));
            }
            progress.report("waiting for a transaction in " + schedule.name(), 0, 0);
            logs.pause(poll);
        }
        logs.scan(
                schedule,
                List.of(from),
                List.of(to),
                Isolation.COMMITTED,
                progress,
                record -> apply(record, endOffset));
        return to;
    }

    private long stableOffset() {
        return logs.offsets(schedule, 1, PartitionReader.LATEST, Isolation.COMMITTED).getFirst();
    }

    private void apply(BatchReader record, long endOffset) {
        if (!(record.key() instanceof ByteBuffer view)) {
            return;
        }
        ByteBuffer id = ByteBuffer.allocate(view.remaining()).put(view.duplicate()).flip();
        bytes -= pending.remove(id) == null ? 0 : ENTRY_BYTES + id.remaining();
        if (record.offset() >= endOffset || forms.matchScheduled(record).isEmpty()) {
            return;
        }
        if (bytes < HEAP_BYTES) {
            pending.put(id, record.offset());
            bytes += ENTRY_BYTES + id.remaining();
        } else {
            firstSkipped = Math.min(firstSkipped, record.offset());
        }
    }

    /** Returns what may have kept some from being written. */
    private String writeTombstones(long position) {
        String obstacle = "they keep changing: retry";
        for (var group :
                pending.entrySet().stream()
                        .gather(Gatherers.windowFixed(WRITES_IN_FLIGHT))
                        .toList()) {
            progress.report("cancelling records in " + schedule.name(), 0, 0);
            var results =
                    group.stream()
                            .map(each -> write(each.getKey().array(), each.getValue(), position))
                            .toList();
            for (var result : results) {
                if (result.join() instanceof CallResult.Failure<AppendOutcome>(Rejection why)) {
                    if (!why.reason().isRetriable()) {
                        throw failure(why.reason(), why.message());
                    }
                    obstacle = why.message();
                }
            }
        }
        return obstacle;
    }

    private CompletableFuture<CallResult<AppendOutcome>> write(
            byte[] id, long offset, long position) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.append(clock.nowMs(), id, null, ScheduledRecord.cancellationHeaders());
        return writer.appendIf(
                new TopicPartition(schedule.name(), 0),
                batch.build(),
                new AppendCondition(id, offset, position, false).inTopic(schedule.id()),
                WRITE_TIMEOUT_MS);
    }
}
