package io.taffrail.simulation.cluster;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;

/**
 * A client that writes to one partition with acks=all. With idempotence, Kafka's default, up to
 * five batches are in flight, and after a failure all unacknowledged batches are resent in order to
 * the current leader. Without idempotence each batch is sent once, and the outcome of a failed
 * batch is unknown.
 */
final class SimProducer {

    private static final int IN_FLIGHT_MAX = 5;
    private static final int RECORDS_MAX = 3;

    /** A log cannot tell a restarted sequence from a retry of one of its last five batches. */
    private static final int RESTART_AFTER_RECORDS = 2 * IN_FLIGHT_MAX * RECORDS_MAX;

    private static final short VERSION = 12;
    private static final long TIMEOUT_MS = 1_500;
    private static final int FIRST_CLIENT_ID = 100;

    private final SimWorld world;
    private final int id;
    private final int partition;
    private final boolean isIdempotent;
    private final boolean isKeyed;
    private final Random random;
    private final SimProcess process;
    private final NodeClient client;
    private final BatchWriter writer = new BatchWriter(Compression.NONE, 1 << 12);
    private final Deque<Batch> unacknowledged = new ArrayDeque<>();
    private int nextNumber;
    private int batches;
    private short epoch;
    private int sequenceStart;
    private int epochStart;
    private boolean restartsSequences;
    private int leader = -1;
    private int attempt;
    private boolean isWaiting;
    private boolean isStopped;
    private String lastRejection = "nothing";

    private record Batch(int index, int firstNumber, long timeMs, long[] values) {}

    /**
     * @param isKeyed whether it writes to a compacted topic, with keys and tombstones
     */
    SimProducer(
            SimWorld world,
            int id,
            int partition,
            boolean isIdempotent,
            boolean isKeyed,
            Random random) {
        this.isKeyed = isKeyed;
        this.world = world;
        this.id = id;
        this.partition = partition;
        this.isIdempotent = isIdempotent;
        this.random = random;
        this.process = new SimProcess(world.scheduler());
        this.client =
                new SimTransport(world.network(), FIRST_CLIENT_ID + id, process, () -> "producer")
                        .newClient();
    }

    /** Makes it forget its sequence now and then, as franz-go does when it purges a topic. */
    void restartSequences() {
        restartsSequences = isIdempotent;
    }

    /** Writes another batch, unless too many are in flight. */
    void write() {
        if (isStopped || isWaiting || isWindowFull()) {
            return;
        }
        if (restartsSequences
                && unacknowledged.isEmpty()
                && nextNumber - sequenceStart >= RESTART_AFTER_RECORDS) {
            sequenceStart = nextNumber;
            while (!isWindowFull()) {
                writeBatch();
            }
        } else {
            writeBatch();
        }
    }

    private void writeBatch() {
        long[] values = new long[1 + random.nextInt(RECORDS_MAX)];
        for (int i = 0; i < values.length; i++) {
            values[i] = Values.of(id, isIdempotent, nextNumber + i);
        }
        var batch = new Batch(batches++, nextNumber, timeMs(), values);
        nextNumber += values.length;
        unacknowledged.add(batch);
        send(batch);
    }

    private long timeMs() {
        return 1_700_000_000_000L + world.scheduler().nowNs() / 1_000_000;
    }

    /**
     * Brokers remember a limited number of recent batches, which must include the oldest
     * unacknowledged one.
     */
    private boolean isWindowFull() {
        Batch oldest = unacknowledged.peek();
        return oldest != null && batches - oldest.index >= IN_FLIGHT_MAX;
    }

    /** Stops writing new batches. Batches in flight are retried until they are acknowledged. */
    void stop() {
        isStopped = true;
    }

    /** How often a restarted sequence was rejected. */
    int rejectedRestarts() {
        return epoch;
    }

    boolean isDone() {
        return unacknowledged.isEmpty();
    }

    private void send(Batch batch) {
        int ofAttempt = attempt;
        boolean isRestarted = sequenceStart != epochStart;
        if (leader < 1) {
            process.after(1, () -> onFailure(batch, ofAttempt));
            return;
        }
        int visibleBefore = world.checker().visible(partition).size();
        client.sendExactly(
                        world.broker(leader).address(),
                        LanePurpose.GENERAL.lane(),
                        ProduceRequests.of(ClusterChecker.TOPIC, partition, bytes(batch)),
                        VERSION,
                        TIMEOUT_MS,
                        ProduceResponseData.class)
                .whenComplete((response, _) ->
                        process.after(
                                0,
                                () -> {
                                    if (response == null) {
                                        onFailure(batch, ofAttempt);
                                    } else {
                                        onResponse(
                                                batch,
                                                ofAttempt,
                                                visibleBefore,
                                                isRestarted,
                                                ProduceRequests.resultOf(response));
                                    }
                                }));
    }

    private ByteBuffer bytes(Batch batch) {
        writer.reset();
        if (isIdempotent) {
            writer.producer(id, epoch, batch.firstNumber - sequenceStart);
        }
        for (long value : batch.values) {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
            if (isKeyed) {
                // Segments roll by record timestamp, so the timestamps must advance.
                writer.append(
                        batch.timeMs,
                        Values.key(value),
                        Values.isTombstone(value) ? null : new byte[20],
                        List.of(new RecordHeader("value", bytes)));
            } else {
                writer.append(1_700_000_000_000L, null, bytes, List.of());
            }
        }
        ByteBuffer built = writer.build();
        return ByteBuffer.allocate(built.remaining()).put(built).flip();
    }

    private void onResponse(
            Batch batch,
            int ofAttempt,
            int visibleBefore,
            boolean isRestarted,
            PartitionProduceResponse result) {
        ErrorCode error = ErrorTable.rejection(result.errorCode());
        // Clients take both for success.
        if (error == null || error == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
            // A late acknowledgement is binding too.
            world.checker().acknowledged(partition, result.baseOffset(), batch.values);
            if (result.baseOffset() < visibleBefore) {
                world.checker().mark(CoveredPath.DUPLICATE_ACKNOWLEDGED);
            }
            unacknowledged.remove(batch);
        } else if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER && isRestarted) {
            if (ofAttempt == attempt) {
                epoch++;
                epochStart = sequenceStart;
                onFailure(batch, ofAttempt);
            }
        } else if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
            throw new Violation(
                    "producer %d sends its batches in order, but partition %d responds: %s",
                    id, partition, result.errorMessage());
        } else {
            lastRejection = String.valueOf(result.errorMessage());
            note(error);
            onFailure(batch, ofAttempt);
        }
    }

    private void note(ErrorCode reason) {
        switch (reason) {
            case NOT_LEADER_OR_FOLLOWER -> world.checker().mark(CoveredPath.STALE_LEADER_REJECTED);
            case NOT_ENOUGH_REPLICAS -> world.checker().mark(CoveredPath.TOO_FEW_IN_SYNC);
            default -> {}
        }
    }

    private void onFailure(Batch batch, int ofAttempt) {
        if (ofAttempt != attempt || !unacknowledged.contains(batch)) {
            return;
        }
        attempt++;
        isWaiting = true;
        if (!isIdempotent) {
            unacknowledged.clear();
        }
        process.after((20 + random.nextInt(80)) * 1_000_000L, this::sendAgain);
    }

    private void sendAgain() {
        isWaiting = false;
        findLeader();
        unacknowledged.forEach(this::send);
    }

    /** Uses the metadata of a random broker, which may be stale. */
    private void findLeader() {
        SimBrokerIncarnation broker =
                world.brokers().get(random.nextInt(world.brokers().size())).incarnation();
        PartitionImage known =
                broker == null
                        ? null
                        : broker.link().image().partition(ClusterChecker.TOPIC, partition);
        leader = known == null ? -1 : known.leader();
    }

    @Override
    public String toString() {
        return "producer %d of partition %d: %d batches in flight from record %d, attempt %d, refused last with: %s"
                .formatted(
                        id,
                        partition,
                        unacknowledged.size(),
                        unacknowledged.isEmpty() ? nextNumber : unacknowledged.peek().firstNumber,
                        attempt,
                        lastRejection);
    }
}
