package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last stable offset, on a leader with one follower. */
class StableOffsetTest {

    private static final long PRODUCER = 7;

    @TempDir Path root;

    private final List<String> responded = new ArrayList<>();
    private LoneBroker broker;

    @BeforeEach
    void start() throws IOException {
        broker = new LoneBroker(root);
    }

    @Test
    void theEndOfATransactionCountsWhenItIsReplicated() {
        appendInTransaction("a", 0, 0);
        broker.append(2);
        broker.otherHasAll();
        assertThat(highWatermark()).isEqualTo(3);
        assertThat(stableOffset()).isZero();

        end("marker", 1);
        assertThat(stableOffset()).isZero();
        end("its duplicate", 1);
        assertThat(responded).containsExactly("a");
        broker.otherHasAll();
        assertThat(stableOffset()).isEqualTo(4);
        assertThat(responded).containsExactly("a", "marker", "its duplicate");
    }

    @Test
    void recordsMayBeDeletedUnderAnOpenTransaction() {
        appendInTransaction("a", 0, 0);
        broker.append(2);
        appendInTransaction("b", 0, 1);
        broker.otherHasAll();

        var deleted = broker.partition().deleteRecordsBefore(2);
        broker.otherHasAll();
        assertThat(deleted).isCompletedWithValue(new RecordsDeleted.Done(2));
        assertThat(stableOffset()).isEqualTo(2);
        end("marker", 1);
        broker.otherHasAll();
        assertThat(stableOffset()).isEqualTo(5);
    }

    @Test
    void aFollowerKnowsTheLastStableOffsetToo() {
        appendInTransaction("a", 0, 0);
        broker.append(1);
        broker.otherHasAll();
        broker.elect(LoneBroker.OTHER);
        assertThat(stableOffset()).isZero();

        broker.otherSends(3, 5);
        assertThat(highWatermark()).isEqualTo(5);
        assertThat(stableOffset()).isZero();
    }

    private long highWatermark() {
        return broker.partition().view().highWatermark();
    }

    private long stableOffset() {
        return broker.partition().view().lastStableOffset();
    }

    private void appendInTransaction(String name, int epoch, int sequence) {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(PRODUCER, (short) epoch, sequence)
                        .transactional();
        writer.append(TestLog.NOW_MS, new byte[1], new byte[10], List.of());
        append(name, writer.build(), AppendOrigin.CONFIRMED_CLIENT);
    }

    private void end(String name, int nextEpoch) {
        ByteBuffer marker =
                new TransactionMarker(true, 0).batch(PRODUCER, (short) nextEpoch, TestLog.NOW_MS);
        append(name, marker, AppendOrigin.NEXT_EPOCH_MARKER);
    }

    private void append(String name, ByteBuffer batch, AppendOrigin origin) {
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch, origin),
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                response -> responded.add(name)));
    }
}
