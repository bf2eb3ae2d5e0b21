package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ConditionalWriter;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.ProducerSeats.Seat;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.Sequence;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * Sends records that are written only if their keys have not changed. Such a record is in no batch
 * with others, since each is judged by itself. Its threads wait, so they should be virtual.
 */
public final class ConditionalProducer {

    private final ConditionalWriter writer;
    private final ProducerSeats seats;
    private final ProducerLimits limits;
    private final Clock clock;
    private final Sleeper sleeper;

    public ConditionalProducer(
            ConditionalWriter writer, ClusterAdmin admin, ProducerLimits limits, Clock clock) {
        this(writer, admin, limits, clock, Sleeper.SYSTEM);
    }

    public ConditionalProducer(
            ConditionalWriter writer,
            ClusterAdmin admin,
            ProducerLimits limits,
            Clock clock,
            Sleeper sleeper) {
        this.sleeper = sleeper;
        this.writer = writer;
        this.seats = new ProducerSeats(admin::newProducerId);
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Prepares a record; {@link Sending#send} sends it.
     *
     * @param sender whose record it is, who may write to the topic
     * @param form of the topic, which the record has already
     * @param record names its partition
     * @param recordBytesMax the topic's {@code max.message.bytes}
     */
    public Answer<Sending> begin(
            CallerAccess sender,
            TopicImage topic,
            RecordForm form,
            NewRecord record,
            int recordBytesMax) {
        Rejected objection = form.objection(sender, record.key());
        if (objection == null && record.weightBytes() > recordBytesMax) {
            objection = BatchingProducer.tooLarge(topic, record.weightBytes(), recordBytesMax);
        }
        if (objection != null) {
            return Answer.refused(objection);
        }
        sender.uses(QuotaKey.PRODUCER_BYTE_RATE, record.weightBytes());
        var partition = new TopicPartition(topic.name(), record.partition());
        return seats.take(partition).map(seat -> new Sending(partition, record, seat));
    }

    /** Forgets deleted topics. */
    public void keepOnly(Predicate<String> topicExists) {
        seats.keepOnly(topicExists);
    }

    /** One record on its way. For one thread. */
    public final class Sending implements AutoCloseable {

        private final TopicPartition partition;
        private final NewRecord record;
        private final AppendAttempts attempts =
                new AppendAttempts(clock.nowMs(), limits.deliveryTimeoutMs());
        private Seat seat;
        private ByteBuffer batch;

        private boolean isAppended;

        private Sending(TopicPartition partition, NewRecord record, Seat seat) {
            this.partition = partition;
            this.record = record;
            this.seat = seat;
            this.batch = batch(record, seat);
        }

        /**
         * Sends the record, and again while the leader moves. A record that was written by an
         * attempt without an answer is not written twice.
         */
        public Answer<AppendOutcome> send(AppendCondition condition) {
            while (true) {
                AppendCondition current = attempts.isUncertain() ? condition.repeated() : condition;
                Answer<AppendOutcome> response =
                        writer.appendIf(partition, batch, current, limits.requestTimeoutMs())
                                .join();
                if (!(response instanceof Answer.Refused<AppendOutcome>(Rejected why))) {
                    isAppended =
                            response
                                    instanceof
                                    Answer.Given<AppendOutcome>(AppendOutcome.Appended _);
                    return response;
                }
                switch (attempts.onRejected(why.reason(), clock.nowMs())) {
                    case RETRY -> {}
                    case NEW_PRODUCER -> {
                        if (!(seats.take(partition) instanceof Answer.Given<Seat>(Seat next))) {
                            return response;
                        }
                        seat = next;
                        batch = batch(record, next);
                    }
                    case DONE -> {
                        isAppended = true;
                        return Answer.of(new AppendOutcome.Appended(-1, -1));
                    }
                    case FAIL -> {
                        return Answer.refused(attempts.failure(why));
                    }
                }
                sleeper.sleep(attempts.backoffMs());
            }
        }

        /** Gives the producer id back, unless it is not known which sequence comes next. */
        @Override
        public void close() {
            if (isAppended) {
                seats.giveBack(
                        partition, new Seat(seat.producer(), Sequence.plus(seat.sequence(), 1)));
            } else if (!attempts.isUncertain()) {
                seats.giveBack(partition, seat);
            }
        }
    }

    private static ByteBuffer batch(NewRecord record, Seat seat) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.producer(seat.producer().id(), seat.producer().epoch(), seat.sequence());
        batch.append(record.timestampMs(), record.key(), record.value(), record.headers());
        return batch.build();
    }
}
