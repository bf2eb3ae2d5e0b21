package io.taffrail.simulation.storage;

import static io.taffrail.simulation.cluster.Violation.require;

import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The appends to a follower's log: several batches at once, with the leader's offsets. */
final class FollowerAppends {

    private final Stage stage;
    private final Random random;
    private final LogModel model;

    FollowerAppends(Stage stage) {
        this.stage = stage;
        this.random = stage.random;
        this.model = stage.model;
    }

    /**
     * Appends some batches, the last possibly incomplete, after offering data that the log must
     * reject.
     */
    void append() {
        if (stage.hasFailed()) {
            return;
        }
        offerWhatItMustReject();
        if (random.nextInt(5) == 0) {
            stage.electLeader();
        }
        var batches = new ArrayList<ByteBuffer>();
        ByteBuffer fetched = fetch(batches);
        AppendResult result = stage.log().appendAsFollower(fetched, stage.nowMs());
        long end = stage.view().endOffset();
        for (ByteBuffer batch : batches) {
            Stored sent = Stored.of(batch);
            // On a full disk, only the batches before a roll may have been written.
            if (sent.lastOffset() < end) {
                model.add(sent);
            } else {
                model.takeBack(sent);
            }
        }
        require(end == model.end(), "a follower's log ends at " + end + ", not at " + model.end());
        if (result instanceof Rejected rejected) {
            require(stage.isDiskFull() || stage.hasFailed(), "a follower was refused: " + rejected);
        } else {
            require(batches.isEmpty() || end > lastOf(batches), "nothing was taken");
            stage.mark(Mark.FOLLOWED);
        }
        stage.producers.recall(model);
    }

    /**
     * @param whole receives the complete batches
     * @return their bytes, followed by those of the incomplete one
     */
    private ByteBuffer fetch(List<ByteBuffer> whole) {
        var fetched = ByteBuffer.allocate(64 * 1024);
        long offset = model.end();
        int count = 1 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            ByteBuffer batch = next();
            var header = new BatchHeader().wrap(batch, 0);
            header.baseOffset(offset);
            header.partitionLeaderEpoch(stage.leaderEpoch());
            offset = header.nextOffset();
            whole.add(batch);
            fetched.put(batch.duplicate());
        }
        if (random.nextInt(3) == 0) {
            fetched.position(fetched.position() - 1 - random.nextInt(50));
            whole.removeLast();
            stage.mark(Mark.FOLLOWED_A_CUT_BATCH);
        }
        return fetched.flip();
    }

    private ByteBuffer next() {
        if (stage.producers.wantMarker()) {
            return stage.producers.marker(stage.nowMs());
        }
        int recordCount = 1 + random.nextInt(5);
        int producer = stage.producers.anyOrNone();
        return stage.producers.batch(producer, recordCount, stage.nowMs());
    }

    /** Offers a batch that the log already has, or bytes that were corrupted in transit. */
    private void offerWhatItMustReject() {
        if (model.isEmpty()) {
            return;
        }
        byte[] bytes = model.batches().getLast().bytes().clone();
        boolean isDamaged = random.nextBoolean();
        if (isDamaged) {
            bytes[bytes.length - 1] ^= 1;
        }
        long end = stage.view().endOffset();
        AppendResult result = stage.log().appendAsFollower(ByteBuffer.wrap(bytes), stage.nowMs());
        ErrorCode expected = isDamaged ? ErrorCode.CORRUPT_MESSAGE : ErrorCode.OFFSET_OUT_OF_RANGE;
        require(
                stage.awaitsTruncation(result)
                        || (result instanceof Rejected rejected
                                && rejected.rejected().reason() == expected),
                "a follower was given what it must refuse, and said " + result);
        require(stage.view().endOffset() == end, "a follower took what it refused");
    }

    private static long lastOf(List<ByteBuffer> batches) {
        return new BatchHeader().wrap(batches.getLast(), 0).baseOffset();
    }
}
