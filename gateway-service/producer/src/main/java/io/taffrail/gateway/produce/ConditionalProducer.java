package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.ProducerIdPool.PooledProducer;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.ProducerSequence;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Sends records that are written only if their keys have not changed. Each has its own batch,
 * because each condition is checked separately. Thread-safe.
 */
public final class ConditionalProducer {

    private final ConditionalWriter writer;
    private final ProducerIdPool producerIds;
    private final ProducerLimits limits;
    private final Clock clock;
    private final ClusterMetadata metadata;
    private final Scheduler scheduler;

    public ConditionalProducer(
            ConditionalWriter writer,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            ProducerLimits limits,
            Clock clock,
            Scheduler scheduler) {
        this.metadata = metadata;
        this.scheduler = scheduler;
        this.writer = writer;
        this.producerIds = new ProducerIdPool(admin::newProducerId);
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Sends a record, and retries during leader changes. It is never written twice, or to another
     * topic of the same name. An appended record is reported with its stored timestamp.
     *
     * @param sender the caller, who is authorized to write to the topic
     * @param form the topic's record form, which the record already has
     * @param record must specify its partition
     * @param recordBytesMax the topic's {@code max.message.bytes}
     */
    public CompletableFuture<CallResult<AppendOutcome>> send(
            CallerAccess sender,
            TopicImage topic,
            RecordForm form,
            NewRecord record,
            int recordBytesMax,
            AppendCondition condition) {
        Rejection rejection = form.denial(sender, record);
        if (rejection == null && record.batchBytes() > recordBytesMax) {
            rejection =
                    BatchingProducer.tooLarge(topic.name(), record.batchBytes(), recordBytesMax);
        }
        if (rejection != null) {
            return CompletableFuture.completedFuture(CallResult.failure(rejection));
        }
        sender.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, record.weightBytes());
        return new Sending(topic, record, condition).begin();
    }

    /** Removes the state of deleted topics. */
    public void keepOnly(Predicate<String> topicExists) {
        producerIds.keepOnly(topicExists);
    }

    /** The sequential attempts for one record. */
    private final class Sending {

        private final UUID topicId;
        private final TopicPartition partition;
        private final NewRecord record;
        private final AppendCondition condition;
        private final AppendAttempts attempts =
                new AppendAttempts(clock.stopwatchMs(), limits.deliveryTimeoutMs());

        Sending(TopicImage topic, NewRecord record, AppendCondition condition) {
            this.topicId = topic.id();
            this.partition = new TopicPartition(topic.name(), record.partition());
            this.record = record;
            this.condition = condition;
        }

        CompletableFuture<CallResult<AppendOutcome>> begin() {
            return producerIds
                    .take(partition)
                    .thenCompose(taken ->
                            taken.thenRequest(pooled -> send(pooled, batch(record, pooled))));
        }

        private CompletableFuture<CallResult<AppendOutcome>> send(
                PooledProducer pooled, ByteBuffer batch) {
            MetadataImage image = metadata.image();
            TopicImage topic = image.topic(partition.topic());
            if (topic == null || !topic.id().equals(topicId)) {
                return CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "topic " + partition.topic() + " was deleted during the write"));
            }
            AppendCondition current =
                    (attempts.isUncertain() ? condition.repeated() : condition).inTopic(topicId);
            return writer.appendIf(partition, batch, current, limits.requestTimeoutMs())
                    .thenCompose(response ->
                            response.fold(
                                    outcome -> finish(pooled, outcome),
                                    why -> onRejected(pooled, batch, why)));
        }

        private CompletableFuture<CallResult<AppendOutcome>> onRejected(
                PooledProducer pooled, ByteBuffer batch, Rejection why) {
            return switch (attempts.onRejected(why.reason(), clock.stopwatchMs())) {
                case RETRY -> scheduler.after(attempts.backoffMs(), () -> send(pooled, batch));
                case NEW_PRODUCER -> scheduler.after(attempts.backoffMs(), this::begin);
                case FAIL -> {
                    releaseUnused(pooled);
                    yield CompletableFuture.completedFuture(
                            CallResult.failure(attempts.failure(why)));
                }
            };
        }

        private CompletableFuture<CallResult<AppendOutcome>> finish(
                PooledProducer pooled, AppendOutcome outcome) {
            if (!(outcome instanceof AppendOutcome.Appended(long offset, long timeMs))) {
                releaseUnused(pooled);
                return CompletableFuture.completedFuture(CallResult.of(outcome));
            }
            producerIds.release(
                    partition,
                    new PooledProducer(
                            pooled.producer(), ProducerSequence.plus(pooled.sequence(), 1)));
            return CompletableFuture.completedFuture(
                    CallResult.of(
                            new AppendOutcome.Appended(
                                    offset, timeMs < 0 ? record.timestampMs() : timeMs)));
        }

        /** After an unknown outcome, the next sequence of the producer is unknown too. */
        private void releaseUnused(PooledProducer pooled) {
            if (!attempts.isUncertain()) {
                producerIds.release(partition, pooled);
            }
        }
    }

    private static ByteBuffer batch(NewRecord record, PooledProducer pooled) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.producer(pooled.producer().id(), pooled.producer().epoch(), pooled.sequence());
        batch.append(record.timestampMs(), record.key(), record.value(), record.headers());
        return batch.build();
    }
}
