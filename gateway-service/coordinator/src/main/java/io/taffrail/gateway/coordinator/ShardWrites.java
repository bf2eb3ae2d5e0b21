package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
final class ShardWrites<E> {

    private static final Logger LOG = LoggerFactory.getLogger(ShardWrites.class);
    private static final int BATCH_BYTES_MAX = 256 * 1024;
    private static final int TIMEOUT_MS = 2_000;

    /** The maximum size of a single-record batch, excluding its key and value. */
    private static final int OVERHEAD_BYTES = BatchHeader.SIZE_BYTES + 32;

    private static final long RETRY_MS = 50;

    private final ShardPorts ports;
    private final TopicPartition partition;
    private final int leaderEpoch;
    private final ProducerIdentity producer;
    private final EntryCodec<E> codec;
    private final Owner owner;

    private final BatchWriter writer;
    private final Deque<Sealed> sealed = new ArrayDeque<>();
    private List<Runnable> answers = new ArrayList<>();
    private @Nullable Sealed underWay;
    private int nextSequence;
    private @Nullable Runnable whenKnown;
    private boolean willSend;
    private boolean isOver;

    /** Receives the outcome of writes. */
    interface Owner {
        /** Everything before that offset is replicated. */
        void onReplicated(long nextOffset);

        /**
         * Nothing more can be written under this epoch. Entries that are not yet replicated are
         * void.
         */
        void onBroken(Rejected why);

        /** A batch is being retried, and all responses wait for it. */
        void onDelayed();

        /** An entry is about to be written. */
        void onEntry(ByteBuffer key, @Nullable ByteBuffer value);
    }

    private record Sealed(ByteBuffer batch, int recordCount, List<Runnable> answers) {}

    /**
     * @param batchBytesMax the largest batch that the log accepts
     */
    ShardWrites(
            ShardPorts ports,
            TopicPartition partition,
            int leaderEpoch,
            ProducerIdentity producer,
            EntryCodec<E> codec,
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
    static <E> @Nullable Rejected objection(
            EntryCodec<E> codec, E entry, TopicPartition partition, int batchBytesMax) {
        ByteBuffer value = codec.value(entry);
        long bytes =
                (long) OVERHEAD_BYTES
                        + codec.key(entry).remaining()
                        + (value == null ? 0 : value.remaining());
        if (bytes <= batchBytesMax) {
            return null;
        }
        var tooLarge =
                new Rejected(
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
        if (!willSend && underWay == null) {
            willSend = true;
            ports.loop().whenIdle(this::sendNext);
        }
    }

    /**
     * Runs the task when everything written so far is replicated, and never if those writes fail.
     */
    void afterAll(Runnable answer) {
        if (!writer.isEmpty()) {
            answers.add(answer);
        } else if (!sealed.isEmpty()) {
            sealed.getLast().answers().add(answer);
        } else if (underWay != null) {
            underWay.answers().add(answer);
        } else {
            answer.run();
        }
    }

    boolean isLastBatchInFlight() {
        return writer.isEmpty() && sealed.isEmpty() && underWay != null;
    }

    boolean isIdle() {
        return writer.isEmpty() && sealed.isEmpty() && underWay == null;
    }

    /** Sends nothing more, and reports nothing. */
    void abandon() {
        isOver = true;
    }

    /**
     * Stops sending, drops unsent entries, and runs the task once the outcome of the batch in
     * flight is known.
     */
    void giveUp(Runnable then) {
        writer.reset();
        sealed.clear();
        answers.clear();
        if (underWay == null) {
            isOver = true;
            then.run();
        } else {
            Sealed unknown = underWay;
            unknown.answers().clear();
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
        sealed.add(new Sealed(batch, recordCount, answers));
        answers = new ArrayList<>();
    }

    /** Sequences wrap to 0. */
    static int sequenceAfter(int baseSequence, int recordCount) {
        return (baseSequence + recordCount) & Integer.MAX_VALUE;
    }

    private void sendNext() {
        willSend = false;
        if (isOver || underWay != null) {
            return;
        }
        if (sealed.isEmpty() && !writer.isEmpty()) {
            seal();
        }
        underWay = sealed.poll();
        if (underWay != null) {
            send(underWay);
        }
    }

    private void send(Sealed batch) {
        ports.writer()
                .produce(partition, batch.batch(), Acks.ALL, TIMEOUT_MS)
                .thenAccept(answer -> ports.loop().execute(() -> onAnswer(batch, answer)));
    }

    private void onAnswer(Sealed batch, Answer<Produced> answer) {
        if (isOver) {
            return;
        }
        switch (answer) {
            case Answer.Given<Produced> given -> {
                underWay = null;
                owner.onReplicated(given.value().baseOffset() + batch.recordCount());
                batch.answers().forEach(Runnable::run);
                if (whenKnown == null) {
                    sendNext();
                } else {
                    isOver = true;
                    whenKnown.run();
                }
            }
            case Answer.Refused<Produced> refused -> {
                if (isFinal(refused.rejected().reason())) {
                    isOver = true;
                    owner.onBroken(refused.rejected());
                } else {
                    owner.onDelayed();
                    ports.loop().schedule(RETRY_MS, () -> resend(batch));
                }
            }
        }
    }

    private void resend(Sealed batch) {
        if (!isOver) {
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
                || reason == ErrorCode.INVALID_TOPIC_EXCEPTION
                || reason == ErrorCode.DUPLICATE_SEQUENCE_NUMBER;
    }
}
