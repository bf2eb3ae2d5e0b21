package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The marker that ends a transaction in a partition: a control batch with the producer's id and one
 * record, in Kafka's format.
 *
 * <pre>
 * key    0  version            int16  0
 *        2  type               int16  0 abort, 1 commit
 * value  0  version            int16  0
 *        2  coordinator epoch  int32
 * </pre>
 *
 * @param coordinatorEpoch increases with each change of the transaction's coordinator
 */
public record TransactionMarker(boolean isCommit, int coordinatorEpoch) {

    /**
     * Ends no transaction. It keeps the batch of its producer's previous epoch out of the log, and
     * is not written if the log already has that batch.
     */
    public static final TransactionMarker FENCE = new TransactionMarker(false, Integer.MAX_VALUE);

    private static final short VERSION = 0;
    private static final short ABORT = 0;
    private static final short COMMIT = 1;
    private static final int BATCH_BYTES_MAX = 256;

    /** Whether the record of a control batch commits its transaction. */
    public static boolean commits(BatchReader control) {
        return control.keyLength() >= 2 * Short.BYTES
                && control.window().getShort(control.keyPosition() + Short.BYTES) == COMMIT;
    }

    /** The batch that a leader appends. */
    public ByteBuffer batch(long producerId, short producerEpoch, long nowMs) {
        return batch(producerId, producerEpoch, nowMs, 0);
    }

    ByteBuffer batch(long producerId, short producerEpoch, long timestampMs, int offsetDelta) {
        var writer =
                new BatchWriter(Compression.NONE, BATCH_BYTES_MAX)
                        .producer(producerId, producerEpoch, BatchHeader.NO_SEQUENCE)
                        .transactional()
                        .control()
                        .skipping(offsetDelta);
        ByteBuffer key =
                ByteBuffer.allocate(4).putShort(VERSION).putShort(isCommit ? COMMIT : ABORT).flip();
        ByteBuffer value = ByteBuffer.allocate(6).putShort(VERSION).putInt(coordinatorEpoch).flip();
        writer.append(timestampMs, key, value, List.of());
        return writer.build();
    }

    /**
     * Reads the marker in a control batch.
     *
     * @return null if there is none, because Kafka also has other types of control records
     */
    public static @Nullable TransactionMarker in(ByteBuffer batch, int position) {
        try (var reader = new BatchReader(BATCH_BYTES_MAX, BATCH_BYTES_MAX)) {
            reader.open(batch, position);
            ByteBuffer key = reader.next() ? reader.key() : null;
            ByteBuffer value = key == null ? null : reader.value();
            if (key == null || value == null || key.remaining() < 4 || value.remaining() < 6) {
                return null;
            }
            short type = key.getShort(2);
            return type == ABORT || type == COMMIT
                    ? new TransactionMarker(type == COMMIT, value.getInt(2))
                    : null;
        } catch (CorruptBatchException e) {
            return null;
        }
    }
}
