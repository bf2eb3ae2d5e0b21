package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The records that one request has locked.
 *
 * @param lockMs how long the locks last from the moment at which the leader granted them
 */
public record Received(List<Part> parts, long lockMs) {

    public static final Received NOTHING = new Received(List.of(), 0);

    public record Job(String receipt, int partition, long offset, int deliveryCount) {}

    /**
     * @param batches contain the jobs' records, and possibly others
     */
    public record Part(List<Job> jobs, Read.Records batches) {}

    @FunctionalInterface
    public interface Visitor {
        /**
         * @param record positioned on the job's record, and valid during the call
         */
        void visit(Job job, BatchReader record) throws CorruptBatchException;
    }

    /** The size of the batches. */
    public long sizeBytes() {
        return parts.stream().mapToLong(part -> part.batches.sizeBytes()).sum();
    }

    public List<Job> jobs() {
        return parts.stream().flatMap(part -> part.jobs.stream()).toList();
    }

    public void forEach(Visitor visitor) throws CorruptBatchException {
        for (Part part : parts) {
            Deque<Job> left = new ArrayDeque<>(part.jobs);
            part.batches.forEach(record -> {
                if (record.offset() == left.element().offset) {
                    visitor.visit(left.remove(), record);
                }
                return !left.isEmpty();
            });
        }
    }
}
