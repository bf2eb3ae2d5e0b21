package io.taffrail.simulation.storage;

import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;

/**
 * A few idempotent producers, numbered from 0, and some without an ID (-1). In some runs, all but
 * the first use transactions.
 */
final class Producers {

    static final int COUNT = 3;

    private final Random random;
    private final boolean haveTransactions;
    private final int[] nextSequence = new int[COUNT];

    Producers(Random random, boolean haveTransactions) {
        this.random = random;
        this.haveTransactions = haveTransactions;
    }

    /** Whether the next batch is a transaction marker. */
    boolean wantMarker() {
        return haveTransactions && random.nextInt(4) == 0;
    }

    ByteBuffer marker(long nowMs) {
        int producer = 1 + random.nextInt(COUNT - 1);
        return new TransactionMarker(random.nextBoolean(), 0).batch(producer, (short) 0, nowMs);
    }

    int any() {
        return random.nextInt(COUNT);
    }

    int anyOrNone() {
        return random.nextInt(COUNT + 1) - 1;
    }

    ByteBuffer batch(int producer, int recordCount, long nowMs) {
        Compression compression =
                random.nextInt(6) == 0 ? Compression.values()[random.nextInt(5)] : Compression.NONE;
        var writer = new BatchWriter(compression, 1 << 20);
        if (producer >= 0) {
            writer.producer(producer, (short) 0, nextSequence[producer]);
            nextSequence[producer] += recordCount;
        }
        if (haveTransactions && producer > 0) {
            writer.transactional();
        }
        for (int i = 0; i < recordCount; i++) {
            byte[] value = new byte[random.nextInt(200)];
            random.nextBytes(value);
            long timestamp = nowMs - random.nextInt(20_000);
            writer.append(timestamp, new byte[] {(byte) producer}, value, List.of());
        }
        return writer.build();
    }

    /**
     * Real producers would detect rejected or lost batches; these continue from the log's state.
     */
    void recall(LogModel model) {
        for (int producer = 0; producer < COUNT; producer++) {
            nextSequence[producer] = 0;
            for (Stored stored : model.batches()) {
                if (stored.isOf(producer)) {
                    nextSequence[producer] = stored.lastSequence() + 1;
                }
            }
        }
    }
}
