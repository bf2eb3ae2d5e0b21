package io.taffrail.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.EndedTransactions.Aborted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Batches that are passed on without the transactions that they belonged to. */
class EndedTransactionsTest {

    @Test
    void abortedBatchesAreRemovedAndCommittedOnesBecomeNonTransactional() {
        ByteBuffer log =
                joined(
                        records(1),
                        records(2),
                        new TransactionMarker(false, 0).batch(1, (short) 0, 5),
                        records(1),
                        new TransactionMarker(true, 0).batch(1, (short) 0, 5));

        ByteBuffer settled = EndedTransactions.settle(log, List.of(new Aborted(1, 8)));

        var header = new BatchHeader();
        List<String> found = new ArrayList<>();
        for (int at = 0; at < settled.limit(); at += header.sizeInBytes()) {
            header.wrap(settled, at);
            assertThat(header.isCrcValid()).isTrue();
            found.add(
                    "%d: %d of %d%s"
                            .formatted(
                                    header.baseOffset(),
                                    header.recordCount(),
                                    header.producerId(),
                                    header.isControl()
                                            ? ", a marker"
                                            : header.isTransactional() ? ", in one" : ""));
        }
        assertThat(found)
                .containsExactly(
                        "10: 0 of 1",
                        "12: 2 of 2",
                        "14: 1 of 1, a marker",
                        "15: 2 of 1",
                        "17: 1 of 1, a marker");
    }

    private static ByteBuffer records(long producerId) {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 10)
                        .producer(producerId, (short) 0, 0)
                        .transactional();
        writer.append(5, new byte[1], new byte[9], List.of());
        writer.append(6, new byte[1], new byte[9], List.of());
        return writer.build();
    }

    private static ByteBuffer joined(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(1 << 10);
        long next = 10;
        for (ByteBuffer batch : batches) {
            var header = new BatchHeader().wrap(batch, 0);
            header.baseOffset(next);
            next = header.nextOffset();
            all.put(batch);
        }
        return all.flip();
    }
}
