package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.gateway.produce.StableKeys.Write;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.StoredKeys;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Routes the records of all requests and sockets to their partitions' lanes. A record that cannot
 * be sent is rejected immediately and individually, so no request blocks on a full buffer.
 */
public final class BatchingProducer {

    private final PartitionWriter writer;

    /** The lanes of one partition count their sequences separately, so they cannot share an id. */
    private final Map<ProduceAcks, ProducerIds> producerIds = new EnumMap<>(ProduceAcks.class);

    private final ProducerLimits limits;
    private final ByteBudget budget;
    private final Clock clock;
    private final Loop timers;
    private final Executor afterRequests;
    private final RandomGenerator random;
    private final RecordForms forms;
    private final TopicDirectory topics;
    private final StoredKeys storedKeys;
    private final PendingRecords pending;

    private final ConcurrentHashMap<LaneKey, PartitionLane> lanes = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, StickyPartition> sticky = new ConcurrentHashMap<>();

    private record LaneKey(TopicPartition partition, ProduceAcks acks) {}

    /**
     * @param schemas the schemas that records are encoded with
     * @param topics each topic's requirements for its records
     * @param afterRequests queues a task after the request threads that are waiting for a CPU
     */
    public BatchingProducer(
            PartitionWriter writer,
            ClusterAdmin admin,
            KnownSchemas schemas,
            TopicDirectory topics,
            StoredKeys storedKeys,
            ProducerLimits limits,
            Clock clock,
            Loop timers,
            Executor afterRequests,
            RandomGenerator random) {
        this.forms = new RecordForms(schemas, topics::schemaNeeds, topics::isCompacted);
        this.topics = topics;
        this.storedKeys = storedKeys;
        this.pending = new PendingRecords(topics, admin);
        this.writer = writer;
        for (ProduceAcks acks : ProduceAcks.values()) {
            producerIds.put(acks, new ProducerIds(admin::newProducerId));
        }
        this.limits = limits;
        this.budget = new ByteBudget(limits.bufferBytes());
        this.clock = clock;
        this.timers = timers;
        this.afterRequests = afterRequests;
        this.random = random;
    }

    /**
     * Sends records to a topic. The record at index i is reported to the sink as {@code firstTag +
     * i}.
     *
     * @param sender the caller, who is authorized to write to the topic
     * @param found the topic, which may be stale; records are partitioned by its current state
     * @param recordBytesMax the topic's {@code max.message.bytes}
     */
    public void send(
            CallerAccess sender,
            TopicImage found,
            List<NewRecord> records,
            ProduceAcks acks,
            int recordBytesMax,
            Deliveries sink,
            int firstTag) {
        TopicImage topic = orReject(topics.refresh(found), sink, firstTag, records.size());
        RecordForm form =
                topic == null ? null : orReject(forms.of(topic), sink, firstTag, records.size());
        if (topic == null || form == null || !hasSchedule(topic, records, sink, firstTag)) {
            return;
        }
        // All records are appended to their batches before the first batch is sent.
        Set<PartitionLane> lanesUsed = new LinkedHashSet<>();
        StableKeys keys = stableKeys(topic, form);
        long bytes = 0;
        for (int i = 0; i < records.size(); i++) {
            var stored = stored(sender, topic, form, keys, records.get(i), recordBytesMax);
            PartitionLane lane =
                    append(sender, topic, stored, acks, recordBytesMax, sink, firstTag + i);
            bytes += records.get(i).weightBytes();
            if (lane != null) {
                lanesUsed.add(lane);
            }
        }
        sender.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, bytes);
        lanesUsed.forEach(PartitionLane::flush);
    }

    /** Sends one record; see {@link #send}. */
    public void sendOne(
            CallerAccess sender,
            TopicImage found,
            NewRecord record,
            ProduceAcks acks,
            int recordBytesMax,
            Deliveries sink) {
        TopicImage topic = orReject(topics.refresh(found), sink, 0, 1);
        RecordForm form = topic == null ? null : orReject(forms.of(topic), sink, 0, 1);
        if (topic != null && form != null) {
            sendOne(sender, topic, form, record, acks, recordBytesMax, sink);
        }
    }

    /** Sends one record in a form that was looked up earlier. */
    public void sendOne(
            CallerAccess sender,
            TopicImage topic,
            RecordForm form,
            NewRecord record,
            ProduceAcks acks,
            int recordBytesMax,
            Deliveries sink) {
        if (record.delay() != null && !hasSchedule(topic, List.of(record), sink, 0)) {
            return;
        }
        var stored = stored(sender, topic, form, stableKeys(topic, form), record, recordBytesMax);
        PartitionLane lane = append(sender, topic, stored, acks, recordBytesMax, sink, 0);
        sender.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, record.weightBytes());
        if (lane != null) {
            lane.flush();
        }
    }

    /** Creates the topic's schedule if a record needs it, or else rejects the records. */
    private boolean hasSchedule(
            TopicImage topic, List<NewRecord> records, Deliveries sink, int firstTag) {
        for (NewRecord record : records) {
            if (record.delay() != null) {
                return orReject(
                                pending.findOrCreateSchedule(topic.name()),
                                sink,
                                firstTag,
                                records.size())
                        != null;
            }
        }
        return true;
    }

    /** The value, or null after the records were rejected with the error. */
    private static <T> @Nullable T orReject(
            CallResult<T> response, Deliveries sink, int firstTag, int count) {
        return switch (response) {
            case CallResult.Success<T>(T value) -> value;
            case CallResult.Failure<T>(Rejection why) -> {
                sink.rejected(firstTag, count, why);
                yield null;
            }
        };
    }

    /** The current record form of the topic. Rejected while its schemas are unknown. */
    public CallResult<RecordForm> form(TopicImage topic) {
        return forms.of(topic);
    }

    /** The form that a topic would have if it were created now. */
    public CallResult<RecordForm> formOfNew(String topic) {
        return forms.ofNew(topic);
    }

    /** For one batch, or null if the topic's keys need no lookup. */
    public @Nullable StableKeys stableKeys(TopicImage topic, RecordForm form) {
        KeyVersions versions = form.keyVersions();
        return versions.hasSeveralEncodings() ? new StableKeys(storedKeys, topic, versions) : null;
    }

    /** A copy of the record with the partition that it would currently go to. */
    public CallResult<NewRecord> placed(TopicImage topic, NewRecord record) {
        // The partition follows from the stored key. An invalid record is rejected when it is sent.
        CallResult<NewRecord> stored = CallResult.of(record);
        if (forms.of(topic) instanceof CallResult.Success<RecordForm>(RecordForm form)
                && form.encode(record) instanceof CallResult.Success<NewRecord>(var encoded)) {
            stored = resolve(stableKeys(topic, form), encoded).map(Write::record);
        }
        return stored.map(each -> each.withPartition(partitionOf(topic, each, each.weightBytes())));
    }

    /**
     * Validates, encodes and partitions a record, for a caller that writes it itself. A record with
     * a delay is returned for the topic's schedule.
     *
     * @param form the topic's record form
     * @param keys see {@link #stableKeys}
     * @param recordBytesMax the topic's {@code max.message.bytes}
     */
    public CallResult<NewRecord> admit(
            CallerAccess sender,
            TopicImage topic,
            RecordForm form,
            @Nullable StableKeys keys,
            NewRecord record,
            int recordBytesMax) {
        return stored(sender, topic, form, keys, record, recordBytesMax)
                .flatMap(Write::single)
                .flatMap(fits -> {
                    if (fits.delay() instanceof Delay delay) {
                        return pending.findOrCreateSchedule(topic.name())
                                .flatMap(_ -> pending.toStored(sender, topic, fits, delay));
                    }
                    int partition = partitionOf(topic, fits, fits.weightBytes());
                    return partition >= topic.partitions().size()
                            ? CallResult.failure(noSuchPartition(topic, partition))
                            : CallResult.of(fits.withPartition(partition));
                });
    }

    /** The record as the topic stores it, or the reason why it is rejected for this sender. */
    private static CallResult<Write> stored(
            CallerAccess sender,
            TopicImage topic,
            RecordForm form,
            @Nullable StableKeys keys,
            NewRecord record,
            int recordBytesMax) {
        Rejection rejection = form.denial(sender, record);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        CallResult<Write> stored =
                switch (form.encode(record)) {
                    case CallResult.Success<NewRecord>(NewRecord encoded) -> resolve(keys, encoded);
                    case CallResult.Failure<NewRecord>(Rejection why) -> CallResult.failure(why);
                };
        long bytes =
                stored instanceof CallResult.Success<Write>(var it) ? it.record().batchBytes() : 0;
        return bytes > recordBytesMax
                ? CallResult.failure(tooLarge(topic.name(), bytes, recordBytesMax))
                : stored;
    }

    private static CallResult<Write> resolve(@Nullable StableKeys keys, NewRecord encoded) {
        return keys == null ? CallResult.of(new Write(encoded, List.of())) : keys.resolve(encoded);
    }

    private @Nullable PartitionLane append(
            CallerAccess sender,
            TopicImage topic,
            CallResult<Write> stored,
            ProduceAcks acks,
            int recordBytesMax,
            Deliveries sink,
            int tag) {
        Write write = orReject(stored, sink, tag, 1);
        if (write == null) {
            return null;
        }
        if (write.record().delay() instanceof Delay delay) {
            return schedule(
                    topic,
                    write.single()
                            .flatMap(record -> pending.toStored(sender, topic, record, delay)),
                    acks,
                    sink,
                    tag);
        }
        for (NewRecord tombstone : write.otherTombstones()) {
            Rejection failure = writeNow(topic, tombstone, recordBytesMax);
            if (failure != null) {
                sink.rejected(tag, 1, failure);
                return null;
            }
        }
        return append(topic, write.record(), acks, recordBytesMax, sink, tag);
    }

    private @Nullable PartitionLane schedule(
            TopicImage topic,
            CallResult<NewRecord> stored,
            ProduceAcks acks,
            Deliveries sink,
            int tag) {
        if (acks != ProduceAcks.ALL) {
            sink.rejected(
                    tag,
                    1,
                    new Rejection(
                            ErrorCode.INVALID_REQUIRED_ACKS,
                            "a scheduled record is always written with acks=all: omit acks"));
            return null;
        }
        NewRecord record = orReject(stored, sink, tag, 1);
        TopicImage schedule =
                record == null
                        ? null
                        : orReject(pending.findOrCreateSchedule(topic.name()), sink, tag, 1);
        return record == null || schedule == null
                ? null
                : append(schedule, record, acks, PendingRecords.BATCH_BYTES_MAX, sink, tag);
    }

    /** Waits for the acknowledgement, and returns the failure or null. */
    private @Nullable Rejection writeNow(TopicImage topic, NewRecord record, int recordBytesMax) {
        var delivery = new AwaitedDeliveries(1);
        PartitionLane lane = append(topic, record, ProduceAcks.ALL, recordBytesMax, delivery, 0);
        if (lane != null) {
            lane.flush();
        }
        return delivery.awaitFailure();
    }

    private @Nullable PartitionLane append(
            TopicImage topic,
            NewRecord record,
            ProduceAcks acks,
            int recordBytesMax,
            Deliveries sink,
            int tag) {
        // The broker would reject the whole batch, with the records of other senders.
        Rejection invalid = topics.rejection(topic.name(), record, clock.nowMs());
        if (invalid != null) {
            sink.rejected(tag, 1, invalid);
            return null;
        }
        int weight = record.weightBytes();
        int partition = partitionOf(topic, record, weight);
        if (partition >= topic.partitions().size()) {
            sink.rejected(tag, 1, noSuchPartition(topic, partition));
            return null;
        }
        if (!budget.take(weight)) {
            sink.rejected(tag, 1, bufferFull());
            return null;
        }
        PartitionLane lane = lane(new TopicPartition(topic.name(), partition), acks);
        lane.append(record, sink, tag, weight, recordBytesMax);
        return lane;
    }

    private int partitionOf(TopicImage topic, NewRecord record, int weight) {
        if (record.partition() != NewRecord.ANY_PARTITION) {
            return record.partition();
        }
        byte[] key = record.key();
        return key != null
                ? Murmur2.partition(key, topic.partitions().size())
                : sticky.computeIfAbsent(topic.name(), _ -> new StickyPartition(random))
                        .choose(topic, weight);
    }

    private PartitionLane lane(TopicPartition partition, ProduceAcks acks) {
        return lanes.computeIfAbsent(new LaneKey(partition, acks), this::newLane);
    }

    private PartitionLane newLane(LaneKey key) {
        return new PartitionLane(
                key.partition(),
                key.acks(),
                writer,
                Objects.requireNonNull(producerIds.get(key.acks())),
                budget,
                limits,
                clock,
                timers,
                afterRequests);
    }

    /** Removes the lanes of deleted topics, so that short-lived topics do not use up memory. */
    public void keepOnly(Predicate<String> topicExists) {
        if (lanes.keySet().removeIf(key -> !topicExists.test(key.partition().topic()))) {
            // A new lane for the same partition starts at sequence 0, which the old producer id has
            // already used.
            producerIds.values().forEach(ProducerIds::forget);
        }
        sticky.keySet().removeIf(topic -> !topicExists.test(topic));
        forms.keepOnly(topicExists);
    }

    /**
     * Whether more than half of the memory for unacknowledged records is in use. A sender that can
     * wait for its own records should then do so, because records are rejected when the memory is
     * full.
     */
    public boolean isHalfFull() {
        return budget.takenBytes() > budget.limitBytes() / 2;
    }

    /** The memory used by unacknowledged records. */
    public long bufferedBytes() {
        return budget.takenBytes();
    }

    private Rejection bufferFull() {
        return new Rejection(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "the gateway is buffering "
                        + budget.takenBytes()
                        + " of "
                        + budget.limitBytes()
                        + " bytes of unacknowledged records: retry in a second");
    }

    /** The rejection of a record that is too large for its topic. */
    public static Rejection tooLarge(String topic, long weight, int limit) {
        return new Rejection(
                ErrorCode.MESSAGE_TOO_LARGE,
                "the record has "
                        + weight
                        + " bytes, but topic "
                        + topic
                        + " accepts at most "
                        + limit
                        + ": send a smaller record, or increase the topic's max.message.bytes (and segment.bytes, if lower)");
    }

    private static Rejection noSuchPartition(TopicImage topic, int partition) {
        return new Rejection(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                "topic "
                        + topic.name()
                        + " has no partition "
                        + partition
                        + ": use a partition from 0 to "
                        + (topic.partitions().size() - 1));
    }
}
