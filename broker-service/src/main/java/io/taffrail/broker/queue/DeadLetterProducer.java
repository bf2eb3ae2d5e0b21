package io.taffrail.broker.queue;

import io.taffrail.broker.queue.state.SharePartition.Archiving;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.ProducerSequence;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The producer id and sequence of one queue's dead letters. A failed write may have been stored, so
 * its sequence is used again only for the same letters. Owned by the queue's loop.
 */
final class DeadLetterProducer {

    private static final long NONE = -1;

    private long id = NONE;
    private int sequence;
    private @Nullable Destination destination;
    private List<Archiving> unconfirmed = List.of();

    record Destination(UUID topicId, int partition) {}

    void begin(long newId, Destination to) {
        id = newId;
        destination = to;
        sequence = 0;
        unconfirmed = List.of();
    }

    /** If not, a new id must {@link #begin}. */
    boolean canWrite(Destination to, List<Archiving> due) {
        return id != NONE && to.equals(destination) && Set.copyOf(due).containsAll(unconfirmed);
    }

    /** The letters that the next batch must repeat; empty after a successful write. */
    List<Archiving> unconfirmed() {
        return unconfirmed;
    }

    ByteBuffer seal(BatchWriter batch, List<Archiving> letters) {
        unconfirmed = List.copyOf(letters);
        return batch.producer(id, (short) 0, sequence).build();
    }

    void onWritten() {
        sequence = ProducerSequence.plus(sequence, unconfirmed.size());
        unconfirmed = List.of();
    }

    void abandon() {
        id = NONE;
    }
}
