package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a coordinator partition's entries to the log under one leader epoch. It sends one batch at
 * a time with its own producer id, so a batch whose outcome is unknown can be retried until it is
 * known, and is never duplicated or reordered. Responses wait here for the writes that they depend
 * on.
 */
final class CoordinatorLogWriter<E> {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLogWriter.class);
    private static final int BATCH_BYTES_MAX = 256 * 1024;
    private static final int TIMEOUT_MS = 2_000;

    /** The maximum size of a single-record batch, excluding its key and value. */
    private static final int OVERHEAD_BYTES = BatchHeader.SIZE_BYTES + 32;

    private static final long RETRY_MS = 50;

    private final CoordinatorPorts ports;
    private final TopicPartition partition;
    private final int leaderEpoch;
    private final ProducerIdentity producer;
    private final CoordinatorRecordCodec<E> codec;
    private final Owner owner;

    private final BatchWriter writer;
    private final Deque<Sealed> sealed = new ArrayDeque<>();
    private List<Runnable> responses = new ArrayList<>();
    private @Nullable Sealed inFlight;
    private int nextSequence;
    private @Nullable Runnable whenKnown;
    private boolean willSend;
    private boolean isClosed;

    /** Receives the outcome of writes. */
    interface Owner {
        /** Everything before that offset is replicated. */
        void onReplicated(long nextOffset);

        /**
         * Nothing more can be written under this epoch. Entries that are not yet replicated are
         * void.
         */
        void onBroken(Rejection why);

        /** A batch is being retried, and all responses wait for it. */
        void onDelayed();

        /** An entry is about to be written. */
        void onEntry(ByteBuffer key, @Nullable ByteBuffer value);
    }

    private record Sealed(ByteBuffer batch, int recordCount, List<Runnable> responses) {}

    /**
     * @param batchBytesMax the largest batch that the log accepts
     */
    CoordinatorLogWriter(
            CoordinatorPorts ports,
            TopicPartition partition,
            int leaderEpoch,
            ProducerIdentity producer,
            CoordinatorRecordCodec<E> codec,
            int batchBytesMax,
            Owner owner) {
        this.ports = ports;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.producer = producer;
        this.codec = codec;
        this.writer = new BatchWriter(Compression.NONE, Math.min(BATCH_BYTES_MAX, batchBytesMax));
        this.owner = owner;
    }

    /** Returns Kafka's error if the log would reject the entry, or else null. */
    static <E> @Nullable Rejection rejection(
            CoordinatorRecordCodec<E> codec, E entry, TopicPartition partition, int batchBytesMax) {
        ByteBuffer value = codec.value(entry);
        long bytes =
                (long) OVERHEAD_BYTES
                        + codec.key(entry).remaining()
                        + (value == null ? 0 : value.remaining());
        if (bytes <= batchBytesMax) {
            return null;
        }
        var tooLarge =
                new Rejection(
                        ErrorCode.UNKNOWN_SERVER_ERROR,
                        ("the coordinator would have to write a batch of %d bytes to %s, but max.message.bytes is %d:"
                                        + " increase it on that topic, or reduce the group's members or subscriptions")
                                .formatted(bytes, partition, batchBytesMax));
        // Most response types have no field for an error message.
        LOG.warn("rejected a request: {}", tooLarge.message());
        return tooLarge;
    }

    void write(E entry) {
        ByteBuffer key = codec.key(entry);
        ByteBuffer value = codec.value(entry);
        owner.onEntry(key, value);
        long nowMs = ports.clock().nowMs();
        if (!writer.append(nowMs, key, value, List.of())) {
            seal();
            writer.append(nowMs, key, value, List.of());
        }
        if (!willSend && inFlight == null) {
            willSend = true;
            ports.loop().whenIdle(this::sendNext);
        }
    }

    /**
     * Runs the task when everything written so far is replicated, and never if those writes fail.
     */
    void afterAll(Runnable response) {
        if (!writer.isEmpty()) {
            responses.add(response);
        } else if (!sealed.isEmpty()) {
            sealed.getLast().responses().add(response);
        } else if (inFlight != null) {
            inFlight.responses().add(response);
        } else {
            response.run();
        }
    }

    boolean isLastBatchInFlight() {
        return writer.isEmpty() && sealed.isEmpty() && inFlight != null;
    }

    boolean isIdle() {
        return writer.isEmpty() && sealed.isEmpty() && inFlight == null;
    }

    /** Sends nothing more, and reports nothing. */
    void abandon() {
        isClosed = true;
    }

    /**
     * Stops sending, drops unsent entries, and runs the task once the outcome of the batch in
     * flight is known.
     */
    void giveUp(Runnable then) {
        writer.reset();
        sealed.clear();
        responses.clear();
        if (inFlight == null) {
            isClosed = true;
            then.run();
        } else {
            Sealed unknown = inFlight;
            unknown.responses().clear();
            whenKnown = then;
            // Sending the batch may be what failed. The log appends it only once, however often it
            // is sent.
            ports.loop().schedule(RETRY_MS, () -> resend(unknown));
        }
    }

    private void seal() {
        int recordCount = writer.recordCount();
        writer.producer(producer.id(), producer.epoch(), nextSequence);
        nextSequence = sequenceAfter(nextSequence, recordCount);
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, 0).partitionLeaderEpoch(leaderEpoch);
        sealed.add(new Sealed(batch, recordCount, responses));
        responses = new ArrayList<>();
    }

    /** Sequences wrap to 0. */
    static int sequenceAfter(int baseSequence, int recordCount) {
        return (baseSequence + recordCount) & Integer.MAX_VALUE;
    }

    private void sendNext() {
        willSend = false;
        if (isClosed || inFlight != null) {
            return;
        }
        if (sealed.isEmpty() && !writer.isEmpty()) {
            seal();
        }
        inFlight = sealed.poll();
        if (inFlight != null) {
            send(inFlight);
        }
    }

    private void send(Sealed batch) {
        ports.writer()
                .produce(partition, batch.batch(), ProduceAcks.ALL, TIMEOUT_MS)
                .thenAccept(response -> ports.loop().execute(() -> onResponse(batch, response)));
    }

    private void onResponse(Sealed batch, CallResult<Produced> response) {
        if (isClosed) {
            return;
        }
        switch (response) {
            case CallResult.Success<Produced> given -> {
                inFlight = null;
                owner.onReplicated(given.value().baseOffset() + batch.recordCount());
                batch.responses().forEach(Runnable::run);
                if (whenKnown == null) {
                    sendNext();
                } else {
                    isClosed = true;
                    whenKnown.run();
                }
            }
            case CallResult.Failure<Produced> rejected -> {
                if (isFinal(rejected.rejected().reason())) {
                    isClosed = true;
                    owner.onBroken(rejected.rejected());
                } else {
                    owner.onDelayed();
                    ports.loop().schedule(RETRY_MS, () -> resend(batch));
                }
            }
        }
    }

    private void resend(Sealed batch) {
        if (!isClosed) {
            send(batch);
        }
    }

    /**
     * Whether retrying the same batch cannot help. Any other error may be transient, or leaves open
     * whether the batch is in the log.
     */
    private static boolean isFinal(ErrorCode reason) {
        return reason.isInvalidBatch()
                || reason.isProducerMismatch()
                || reason == ErrorCode.FENCED_LEADER_EPOCH
                || reason == ErrorCode.INVALID_TOPIC_EXCEPTION;
    }
}
