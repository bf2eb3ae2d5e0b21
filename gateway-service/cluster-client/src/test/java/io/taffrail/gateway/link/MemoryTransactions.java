package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.PartitionReader.Fetched;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Transactions on an in-memory cluster, with real batches and markers. Every call completes
 * immediately. Like a real coordinator, it rejects fenced producers and sequence gaps.
 */
public final class MemoryTransactions implements Transactions {

    private static final short ABORT = 0;
    private static final short COMMIT = 1;

    private final MemoryCluster cluster;
    private final GroupCalls groups;
    private final Map<String, Producer> producers = new HashMap<>();

    /**
     * The base offsets of the batches of open and aborted transactions, which consumers must not
     * see.
     */
    private final Map<TopicPartition, Set<Long>> hidden = new HashMap<>();

    private long producerIds = 9_000;

    private static final class Producer {
        ProducerIdentity identity;
        final Map<TopicPartition, List<Long>> written = new TreeMap<>(MemoryTransactions::compare);
        final Map<TopicPartition, Integer> sequences = new HashMap<>();
        final Map<String, Map<TopicPartition, Long>> offsets = new TreeMap<>();

        /**
         * The outcome of the last transaction, for a retry after a lost response; null once the
         * producer is fenced.
         */
        Boolean lastEnd;

        Producer(ProducerIdentity identity) {
            this.identity = identity;
        }
    }

    private static int compare(TopicPartition one, TopicPartition other) {
        int byTopic = one.topic().compareTo(other.topic());
        return byTopic != 0 ? byTopic : Integer.compare(one.partition(), other.partition());
    }

    public MemoryTransactions(MemoryCluster cluster, GroupCalls groups) {
        this.cluster = cluster;
        this.groups = groups;
    }

    @Override
    public synchronized CompletableFuture<CallResult<ProducerIdentity>> begin(
            String transactionalId, int timeoutMs) {
        Producer producer = producers.get(transactionalId);
        if (producer == null) {
            producer = new Producer(new ProducerIdentity(producerIds++, (short) 0));
            producers.put(transactionalId, producer);
        } else {
            finish(producer, false);
            producer.lastEnd = null;
        }
        return done(CallResult.of(producer.identity));
    }

    public synchronized void timeOutAll() {
        producers.keySet().stream().sorted().forEach(this::timeOut);
    }

    /** Aborts a transaction as the coordinator does after its timeout. */
    public synchronized void timeOut(String transactionalId) {
        Producer producer = producers.get(transactionalId);
        if (producer != null && !producer.written.isEmpty()) {
            finish(producer, false);
            producer.lastEnd = null;
        }
    }

    @Override
    public synchronized CompletableFuture<CallResult<Produced>> produce(
            String transactionalId, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        Producer producer = producers.get(transactionalId);
        var header = new BatchHeader().wrap(batch, batch.position());
        var sender = new ProducerIdentity(header.producerId(), header.producerEpoch());
        if (producer == null || !producer.identity.equals(sender) || !header.isTransactional()) {
            return done(CallResult.failure(ErrorCode.INVALID_PRODUCER_EPOCH, "fenced: " + sender));
        }
        int next = producer.sequences.getOrDefault(partition, 0);
        if (header.baseSequence() > next) {
            return done(
                    CallResult.failure(
                            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                            header.baseSequence() + " comes after " + next));
        }
        CallResult<Produced> response =
                cluster.produce(partition, batch, ProduceAcks.ALL, timeoutMs).join();
        if (response instanceof CallResult.Success<Produced>(Produced at)) {
            producer.sequences.merge(partition, header.lastSequence() + 1, Math::max);
            List<Long> written =
                    producer.written.computeIfAbsent(partition, _ -> new ArrayList<>());
            if (!written.contains(at.baseOffset())) {
                written.add(at.baseOffset());
                hidden.computeIfAbsent(partition, _ -> new HashSet<>()).add(at.baseOffset());
            }
        }
        return done(response);
    }

    @Override
    public synchronized CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity sender,
            String group,
            Map<TopicPartition, Long> nextOffsets) {
        Producer producer = producers.get(transactionalId);
        if (producer == null || !producer.identity.equals(sender)) {
            return done(CallResult.failure(ErrorCode.INVALID_PRODUCER_EPOCH, "fenced: " + sender));
        }
        producer.offsets.computeIfAbsent(group, _ -> new HashMap<>()).putAll(nextOffsets);
        return done(CallResult.of(GroupCalls.Committed.DONE));
    }

    @Override
    public synchronized CompletableFuture<CallResult<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity sender, boolean isCommitted) {
        Producer producer = producers.get(transactionalId);
        if (producer == null) {
            return done(CallResult.failure(ErrorCode.INVALID_PRODUCER_ID_MAPPING, "not known"));
        }
        boolean isRepeated =
                producer.identity.epoch() == sender.epoch() + 1
                        && Boolean.valueOf(isCommitted).equals(producer.lastEnd);
        if (!isRepeated && !producer.identity.equals(sender)) {
            return done(CallResult.failure(ErrorCode.PRODUCER_FENCED, "fenced: " + sender));
        }
        if (!isRepeated) {
            finish(producer, isCommitted);
        }
        return done(CallResult.of(producer.identity));
    }

    private void finish(Producer producer, boolean isCommitted) {
        producer.written.forEach((partition, batches) -> {
            if (isCommitted) {
                hidden.get(partition).removeAll(batches);
            }
            cluster.produce(partition, marker(producer.identity, isCommitted), ProduceAcks.ALL, 0)
                    .join();
        });
        if (isCommitted) {
            producer.offsets.forEach(
                    (group, offsets) -> groups.commit(group, "", -1, offsets).join());
        }
        producer.written.clear();
        producer.sequences.clear();
        producer.offsets.clear();
        producer.lastEnd = isCommitted;
        producer.identity =
                new ProducerIdentity(
                        producer.identity.id(), (short) (producer.identity.epoch() + 1));
    }

    private static ByteBuffer marker(ProducerIdentity producer, boolean isCommitted) {
        var batch = new BatchWriter(Compression.NONE, 1024);
        batch.producer(producer.id(), producer.epoch(), BatchHeader.NO_SEQUENCE)
                .transactional()
                .control();
        byte[] key =
                ByteBuffer.allocate(4)
                        .putShort((short) 0)
                        .putShort(isCommitted ? COMMIT : ABORT)
                        .array();
        batch.append(0, key, new byte[6], List.of());
        return batch.build();
    }

    /** A record that {@code read_committed} consumers see. */
    public record Committed(long offset, String key, String value) {}

    public synchronized List<Committed> committed(TopicPartition partition) {
        Fetched all = value(cluster.fetch(partition, 0, Integer.MAX_VALUE, 0).join());
        Set<Long> passedOver = hidden.getOrDefault(partition, Set.of());
        List<Committed> records = new ArrayList<>();
        var header = new BatchHeader();
        try (var reader = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            for (int at = 0; at < all.batches().limit(); at += header.sizeInBytes()) {
                header.wrap(all.batches(), at);
                if (!header.isControl() && !passedOver.contains(header.baseOffset())) {
                    reader.open(all.batches(), at);
                    while (reader.next()) {
                        records.add(
                                new Committed(
                                        reader.offset(), text(reader.key()), text(reader.value())));
                    }
                }
            }
        } catch (CorruptBatchException e) {
            throw new AssertionError(e);
        }
        return records;
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static <T> T value(CallResult<T> response) {
        return switch (response) {
            case CallResult.Success<T>(T value) -> value;
            case CallResult.Failure<T>(var why) -> throw new AssertionError(why);
        };
    }

    private static <T> CompletableFuture<CallResult<T>> done(CallResult<T> response) {
        return CompletableFuture.completedFuture(response);
    }
}
