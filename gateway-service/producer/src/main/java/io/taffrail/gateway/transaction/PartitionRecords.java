package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The batches that a transaction writes to one partition, sent one at a time, and the write that
 * each record belongs to. Deterministic, without I/O.
 */
public final class PartitionRecords {

    private static final int FIRST_RECORDS = 8;

    private final TopicPartition partition;
    private final ProducerIdentity producer;
    private final BatchWriter writer;
    private final List<Batch> batches = new ArrayList<>();

    /** Two entries per record: the index of its write, and its index within that write. */
    private int[] owners = new int[2 * FIRST_RECORDS];

    private int count;
    private int finishedCount;

    /** Set by the thread that receives a response. */
    private volatile Set<Integer> invalid = Set.of();

    private static final class Batch {
        final ByteBuffer bytes;
        final int firstRecord;
        long baseOffset = -1;
        long logAppendTimeMs = -1;

        Batch(ByteBuffer bytes, int firstRecord) {
            this.bytes = bytes;
            this.firstRecord = firstRecord;
        }
    }

    /** Receives the position of a record. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * @param logAppendTimeMs -1 if the record kept its own timestamp
         */
        void visit(int write, int record, long offset, long logAppendTimeMs);
    }

    /**
     * @param batchBytesMax the topic's maximum batch size
     */
    public PartitionRecords(
            TopicPartition partition, ProducerIdentity producer, int batchBytesMax) {
        this.partition = partition;
        this.producer = producer;
        this.writer = new BatchWriter(Compression.NONE, batchBytesMax);
    }

    public void add(NewRecord record, int write, int numberInWrite) {
        if (!append(record)) {
            finish();
            append(record);
        }
        if (2 * count == owners.length) {
            owners = Arrays.copyOf(owners, 2 * owners.length);
        }
        owners[2 * count] = write;
        owners[2 * count + 1] = numberInWrite;
        count++;
    }

    private boolean append(NewRecord record) {
        return writer.append(record.timestampMs(), record.key(), record.value(), record.headers());
    }

    /** Completes the last batch. Must be called before the first batch is sent. */
    void finish() {
        if (!writer.isEmpty()) {
            // Sequence numbers start at 0 in each transaction.
            writer.producer(producer.id(), producer.epoch(), finishedCount).transactional();
            batches.add(new Batch(writer.build(), finishedCount));
            finishedCount = count;
        }
    }

    TopicPartition partition() {
        return partition;
    }

    int batchCount() {
        return batches.size();
    }

    ByteBuffer batch(int batch) {
        return batches.get(batch).bytes;
    }

    void written(int batch, Produced at) {
        batches.get(batch).baseOffset = at.baseOffset();
        batches.get(batch).logAppendTimeMs = at.logAppendTimeMs();
    }

    void onInvalid(int batch, List<Integer> indexes) {
        int first = batches.get(batch).firstRecord;
        invalid =
                indexes.isEmpty()
                        ? Set.of()
                        : indexes.stream()
                                .filter(index -> index >= 0 && index < count - first)
                                .map(index -> owners[2 * (first + index) + 1])
                                .collect(Collectors.toUnmodifiableSet());
    }

    /** The records that the last response named as invalid, by their numbers in their write. */
    Set<Integer> invalid() {
        return invalid;
    }

    /** The offset of the first record. Valid once it is written. */
    public long firstOffset() {
        return batches.getFirst().baseOffset;
    }

    /** Whether the records have consecutive offsets. Valid once they are written. */
    public boolean isContiguous() {
        Batch last = batches.getLast();
        return last.baseOffset - firstOffset() == last.firstRecord;
    }

    /** Visits all records. Valid once they are written. */
    public void forEach(Visitor visitor) {
        for (int i = 0; i < batches.size(); i++) {
            Batch batch = batches.get(i);
            int end = i + 1 < batches.size() ? batches.get(i + 1).firstRecord : count;
            for (int record = batch.firstRecord; record < end; record++) {
                visitor.visit(
                        owners[2 * record],
                        owners[2 * record + 1],
                        batch.baseOffset + record - batch.firstRecord,
                        batch.logAppendTimeMs);
            }
        }
    }
}
