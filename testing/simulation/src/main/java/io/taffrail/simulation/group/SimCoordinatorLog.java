package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.api.GroupRecords;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * The log of a coordinator partition, as served by its leader. It accepts only batches of the
 * current epoch, and each sequence number once. It receives a new epoch later than the controller,
 * and a request may arrive long after its sender has timed out.
 */
final class SimCoordinatorLog {

    static final int ADDRESS = 0;
    private static final long MS = 1_000_000;
    private static final long TIMEOUT_MS = 400;

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimProcess broker;
    private final Random random;
    private final GroupChecker checker;
    private final GroupRecords codec = new GroupRecords();
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final Map<Long, List<Appended>> ofProducers = new HashMap<>();
    private int epoch;
    private long endOffset;
    private final Map<Integer, Long> stalledUntilNs = new HashMap<>();

    SimCoordinatorLog(
            SimScheduler scheduler, SimNetwork network, Random random, GroupChecker checker) {
        this.scheduler = scheduler;
        this.network = network;
        this.broker = new SimProcess(scheduler);
        this.random = random;
        this.checker = checker;
    }

    /** Delays the responses to a gateway, whose requests do not time out meanwhile. */
    void stall(int gateway, long durationNs) {
        network.stall(ADDRESS, gateway, durationNs);
        stalledUntilNs.put(gateway, scheduler.nowNs() + durationNs);
    }

    /** Advances the broker's leader epoch. */
    void advanceEpoch(int newEpoch) {
        epoch = Math.max(epoch, newEpoch);
    }

    /**
     * Returns one gateway's client for the log.
     *
     * @param knownEpoch the leader epoch in the gateway's image
     */
    View viewOf(int gateway, SimProcess process, IntSupplier knownEpoch) {
        return new View(gateway, process, knownEpoch);
    }

    /** Behaves like the real client: each request gets a response or times out. */
    final class View implements PartitionWriter, PartitionReader {
        private final int gateway;
        private final SimProcess process;
        private final IntSupplier knownEpoch;

        private View(int gateway, SimProcess process, IntSupplier knownEpoch) {
            this.gateway = gateway;
            this.process = process;
            this.knownEpoch = knownEpoch;
        }

        @Override
        public CompletableFuture<CallResult<Produced>> produce(
                TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
            ByteBuffer sent = ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
            if (random.nextInt(20) == 0) {
                // An abandoned connection may still deliver the request.
                scheduler.after(random.nextLong(3_000 * MS), () -> append(gateway, sent));
            }
            return send(() -> append(gateway, sent));
        }

        @Override
        public CompletableFuture<CallResult<Fetched>> fetch(
                TopicPartition partition,
                long offset,
                int maxBytes,
                int maxWaitMs,
                Isolation isolation) {
            int known = knownEpoch.getAsInt();
            return send(() -> readInEpoch(known, () -> read(offset)));
        }

        @Override
        public CompletableFuture<CallResult<Long>> offset(
                TopicPartition partition, long timestampMs, Isolation isolation) {
            int known = knownEpoch.getAsInt();
            return send(() ->
                    readInEpoch(known, () -> timestampMs == EARLIEST ? 0L : (Long) endOffset));
        }

        private <T> CompletableFuture<CallResult<T>> send(Request<T> request) {
            var response = new CompletableFuture<CallResult<T>>();
            network.send(
                    gateway,
                    ADDRESS,
                    broker,
                    () -> {
                        CallResult<T> given = request.run();
                        network.send(ADDRESS, gateway, process, () -> response.complete(given));
                    });
            process.after(
                    TIMEOUT_MS * MS
                            + Math.max(
                                    0,
                                    stalledUntilNs.getOrDefault(gateway, 0L) - scheduler.nowNs()),
                    () ->
                            response.complete(
                                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "no answer")));
            return response;
        }
    }

    private record Appended(int firstSequence, int nextSequence, long offset) {}

    private interface Request<T> {
        CallResult<T> run();
    }

    private interface Reading<T> {
        T run();
    }

    private <T> CallResult<T> readInEpoch(int known, Reading<T> reading) {
        if (known < epoch) {
            return CallResult.failure(ErrorCode.FENCED_LEADER_EPOCH, known + " is below " + epoch);
        }
        return known > epoch
                ? CallResult.failure(ErrorCode.UNKNOWN_LEADER_EPOCH, known + " is above " + epoch)
                : CallResult.of(reading.run());
    }

    private PartitionReader.Fetched read(long offset) {
        var found = new ArrayList<ByteBuffer>();
        int bytes = 0;
        for (int i = batchAt(offset); i < batches.size() && found.size() < 20; i++) {
            found.add(batches.get(i));
            bytes += batches.get(i).limit();
        }
        ByteBuffer all = ByteBuffer.allocate(bytes);
        found.forEach(batch -> all.put(batch.duplicate()));
        return new PartitionReader.Fetched(all.flip(), endOffset, 0);
    }

    /** The first batch that ends after that offset. */
    private int batchAt(long offset) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (new BatchHeader().wrap(batches.get(middle), 0).nextOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private CallResult<PartitionWriter.Produced> append(int gateway, ByteBuffer batch) {
        var header = new BatchHeader().wrap(batch, 0);
        if (header.partitionLeaderEpoch() != epoch) {
            return CallResult.failure(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    header.partitionLeaderEpoch() + " is not " + epoch);
        }
        List<Appended> before =
                ofProducers.computeIfAbsent(header.producerId(), _ -> new ArrayList<>());
        for (Appended known : before) {
            if (known.firstSequence() == header.baseSequence()) {
                return CallResult.of(new PartitionWriter.Produced(known.offset(), -1));
            }
        }
        int expected = before.isEmpty() ? 0 : before.getLast().nextSequence();
        if (header.baseSequence() != expected) {
            return CallResult.failure(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    header.baseSequence() + " is not " + expected);
        }
        ByteBuffer stored = ByteBuffer.allocate(batch.limit()).put(batch.duplicate()).flip();
        long base = endOffset;
        new BatchHeader().wrap(stored, 0).baseOffset(base);
        batches.add(stored);
        endOffset += header.recordCount();
        before.add(
                new Appended(
                        header.baseSequence(), header.baseSequence() + header.recordCount(), base));
        checker.onAppended(gateway, epoch, entries(stored));
        return CallResult.of(new PartitionWriter.Produced(base, -1));
    }

    private List<GroupEntry> entries(ByteBuffer batch) {
        var entries = new ArrayList<GroupEntry>();
        try (var reader = new BatchReader(1 << 20, 1 << 24)) {
            reader.open(batch, 0);
            while (reader.next()) {
                entries.add(
                        Objects.requireNonNull(
                                codec.read(Objects.requireNonNull(reader.key()), reader.value())));
            }
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("a gateway wrote what cannot be read", e);
        }
        return entries;
    }
}
