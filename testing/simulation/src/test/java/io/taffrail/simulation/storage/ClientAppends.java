package io.taffrail.simulation.storage;

import static io.taffrail.simulation.cluster.Violation.require;

import io.taffrail.broker.api.RejectedBatches;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.WorkTimer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The appends that producers send to a leader: new batches, several per write, and retries. */
final class ClientAppends {

    private final Stage stage;
    private final Random random;
    private final LogModel model;
    private final Producers producers;
    private final Syncs syncs;

    ClientAppends(Stage stage, Syncs syncs) {
        this.stage = stage;
        this.random = stage.random;
        this.model = stage.model;
        this.producers = stage.producers;
        this.syncs = syncs;
    }

    void append() {
        if (random.nextInt(10) == 0) {
            stage.electLeader();
        }
        int count = 1 + random.nextInt(4);
        var requests = new ArrayList<AppendRequest>();
        var rejected = new RejectedBatches(Clock.system());
        for (int i = 0; i < count; i++) {
            if (producers.wantMarker()) {
                requests.add(
                        new AppendRequest(producers.marker(stage.nowMs()), AppendOrigin.MARKER));
                continue;
            }
            int producer = producers.anyOrNone();
            int recordCount = 1 + random.nextInt(5);
            ByteBuffer batch = producers.batch(producer, recordCount, stage.nowMs());
            requests.add(
                    new AppendRequest(
                            batch,
                            AppendOrigin.CONFIRMED_CLIENT,
                            null,
                            WorkTimer.NONE,
                            rejected.of(this, "topic", 0, batch)));
        }
        if (syncs.isWaiting()) {
            stage.mark(Mark.APPEND_DURING_SYNC);
        }
        int segmentsBefore = stage.view().segmentCount();
        AppendResult[] results =
                stage.log().appendAll(requests, stage.leaderEpoch(), stage.nowMs());
        boolean isRejected = false;
        for (int i = 0; i < count; i++) {
            isRejected |= results[i] instanceof Rejected;
            settle(results[i], requests.get(i).batches());
        }
        if (isRejected) {
            producers.recall(model);
        } else if (stage.has(Mark.DISK_FULL)) {
            stage.mark(Mark.APPEND_AFTER_FULL);
        }
        if (stage.view().segmentCount() > segmentsBefore) {
            stage.mark(Mark.SEGMENT_ROLLED);
        }
    }

    private void settle(AppendResult result, ByteBuffer batch) {
        switch (result) {
            case Appended appended -> {
                require(!appended.isDuplicate(), "a new batch was taken for a duplicate");
                require(
                        appended.firstOffset() == model.end(),
                        "appended at " + appended.firstOffset() + ", not at " + model.end());
                model.append(batch, stage.view().logStartOffset());
            }
            case Rejected rejected -> {
                ErrorCode reason = rejected.rejected().reason();
                boolean isFollowUp = reason == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
                require(
                        stage.hasFailed()
                                || stage.isDiskFull()
                                        && (reason == ErrorCode.KAFKA_STORAGE_ERROR || isFollowUp),
                        "refused on a healthy disk: " + rejected);
                if (!stage.hasFailed()) {
                    stage.mark(Mark.DISK_FULL);
                }
                model.takeBack(Stored.of(batch));
            }
        }
    }

    /** Resends one of the producer's last five batches, which the log must recognize. */
    void retryOldBatch() throws IOException {
        retry(producers.any(), Mark.DUPLICATE_ANSWERED);
    }

    void retryAfterRecovery() throws IOException {
        for (int producer = 0; producer < Producers.COUNT; producer++) {
            retry(producer, Mark.DUPLICATE_ANSWERED_AFTER_RECOVERY);
        }
    }

    private void retry(int producer, Mark mark) throws IOException {
        List<Stored> sent = model.batches().stream().filter(each -> each.isOf(producer)).toList();
        if (sent.isEmpty() || stage.hasFailed()) {
            return;
        }
        int back = random.nextInt(Math.min(5, sent.size()));
        Stored old = sent.get(sent.size() - 1 - back);
        if (old.firstOffset() < stage.view().logStartOffset()) {
            return;
        }
        var request = new AppendRequest(ByteBuffer.wrap(old.bytes().clone()), AppendOrigin.CLIENT);
        AppendResult result = stage.log().append(request, stage.leaderEpoch(), stage.nowMs());
        if (stage.awaitsTruncation(result)) {
            stage.freeDisk();
            result = stage.log().append(request, stage.leaderEpoch(), stage.nowMs());
            if (stage.hasFailed()) {
                return;
            }
        }
        boolean isEnded =
                old.isTransactional()
                        && model.batches().stream()
                                .anyMatch(each ->
                                        each.marker() != null
                                                && each.producerId() == producer
                                                && each.firstOffset() > old.lastOffset());
        require(
                isEnded
                        ? result instanceof Rejected rejected
                                && rejected.rejected().reason() == ErrorCode.UNKNOWN_PRODUCER_ID
                        : result instanceof Appended again
                                && again.isDuplicate()
                                && again.firstOffset() == old.firstOffset()
                                && again.lastOffset() == old.lastOffset(),
                "a retry of offsets "
                        + old.firstOffset()
                        + " to "
                        + old.lastOffset()
                        + " gave "
                        + result);
        stage.mark(mark);
    }
}
