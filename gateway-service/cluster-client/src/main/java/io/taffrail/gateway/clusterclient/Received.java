package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
    public record Part(List<Job> jobs, Read.Records batches) {

        private Part with(List<Job> some) {
            return new Part(
                    some,
                    new Read.Records(
                            batches.partition(),
                            batches.fetched(),
                            some.getFirst().offset(),
                            some.getLast().offset() + 1));
        }
    }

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

    /** Divides the jobs, in order, into at most that many shares of nearly equal size. */
    public List<Received> split(int sharesMax) {
        List<Received> shares = new ArrayList<>();
        List<Part> share = new ArrayList<>();
        int left = parts.stream().mapToInt(part -> part.jobs.size()).sum();
        int missing = 0;
        for (Part part : parts) {
            for (int from = 0; from < part.jobs.size(); ) {
                missing = missing > 0 ? missing : Math.ceilDiv(left, sharesMax - shares.size());
                int count = Math.min(missing, part.jobs.size() - from);
                share.add(part.with(part.jobs.subList(from, from + count)));
                from += count;
                left -= count;
                missing -= count;
                if (missing == 0) {
                    shares.add(new Received(List.copyOf(share), lockMs));
                    share.clear();
                }
            }
        }
        return shares;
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
