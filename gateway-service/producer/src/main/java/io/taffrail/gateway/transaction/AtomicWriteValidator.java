package io.taffrail.gateway.transaction;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.StableKeys;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes and validates an atomic write before any of it is sent, so that the error identifies
 * the rejected record and no transaction is aborted. May block while a topic is created, so it must
 * run on a virtual thread.
 */
public final class AtomicWriteValidator {

    /** The positions of all records must fit in one record of the idempotency key topic. */
    public static final int RECORDS_MAX = 10_000;

    /** A topic and the encoding of its records. */
    private record Target(TopicImage topic, RecordForm form, @Nullable StableKeys keys) {}

    /** Reserves the memory of records that a schema has made larger, such as by default values. */
    @FunctionalInterface
    public interface Expansion {
        /** Called for each record of a write. Returns why there is no memory, or null. */
        @Nullable Rejection add(NewRecord requested, NewRecord encoded);
    }

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final Clock clock;

    public AtomicWriteValidator(TopicDirectory topics, BatchingProducer producer, Clock clock) {
        this.topics = topics;
        this.producer = producer;
        this.clock = clock;
    }

    /** Validates a write to one topic, which has already been looked up for the caller. */
    public CallResult<AtomicWrite> admit(
            CallerAccess caller, TopicImage topic, List<NewRecord> records, Expansion expansion) {
        CallResult<RecordForm> found = producer.form(topic);
        if (!(found instanceof CallResult.Success<RecordForm>(RecordForm form))) {
            return found.map(_ -> new AtomicWrite(List.of(), Map.of()));
        }
        return admit(caller, topic, form, records, expansion);
    }

    /** Validates a write to one topic, with a record form chosen by the caller. */
    public CallResult<AtomicWrite> admit(
            CallerAccess caller,
            TopicImage topic,
            RecordForm form,
            List<NewRecord> records,
            Expansion expansion) {
        var target = new Target(topic, form, producer.stableKeys(topic, form));
        List<TopicRecord> placed = new ArrayList<>();
        for (NewRecord record : records) {
            switch (place(caller, target, record, expansion)) {
                case CallResult.Success<TopicRecord>(TopicRecord at) -> placed.add(at);
                case CallResult.Failure<TopicRecord>(Rejection why) -> {
                    return CallResult.failure(
                            records.size() == 1 ? why : ofRecord(placed.size(), why));
                }
            }
        }
        Rejection rejection = rejection(placed.size());
        return rejection == null
                ? CallResult.of(new AtomicWrite(placed, Map.of()))
                : CallResult.failure(rejection);
    }

    /**
     * The reason why one of the records cannot be written, or null. Nothing is created or kept.
     *
     * @param firstNumber the number of the first record in the request
     */
    public @Nullable Rejection firstRejection(
            CallerAccess caller, TopicImage topic, List<NewRecord> records, int firstNumber) {
        return switch (producer.form(topic)) {
            case CallResult.Failure<RecordForm>(Rejection why) -> why;
            case CallResult.Success<RecordForm>(RecordForm form) -> {
                var target = new Target(topic, form, producer.stableKeys(topic, form));
                for (int i = 0; i < records.size(); i++) {
                    // Admitting a delayed record would create the topic's schedule.
                    NewRecord record = records.get(i).withDelay(null);
                    if (place(caller, target, record, (_, _) -> null)
                            instanceof CallResult.Failure<TopicRecord>(Rejection why)) {
                        yield ofRecord(firstNumber + i, why);
                    }
                }
                yield null;
            }
        };
    }

    /**
     * Validates a write to any topics and groups. No topic is created until all permissions have
     * been checked.
     */
    public CallResult<AtomicWrite> admit(
            CallerAccess caller, AtomicWrite requested, Expansion expansion) {
        Rejection rejection = precheck(caller, requested);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        Map<String, Target> found = new HashMap<>();
        List<TopicRecord> placed = new ArrayList<>();
        for (TopicRecord record : requested.records()) {
            Target target = found.get(record.topic());
            if (target == null) {
                switch (target(record.topic(), caller)) {
                    case CallResult.Success<Target>(Target known) -> target = known;
                    case CallResult.Failure<Target>(Rejection why) -> {
                        return CallResult.failure(ofRecord(placed.size(), why));
                    }
                }
                found.put(record.topic(), target);
            }
            switch (place(caller, target, record.record(), expansion)) {
                case CallResult.Success<TopicRecord>(TopicRecord at) -> placed.add(at);
                case CallResult.Failure<TopicRecord>(Rejection why) -> {
                    return CallResult.failure(ofRecord(placed.size(), why));
                }
            }
        }
        return CallResult.of(new AtomicWrite(placed, requested.nextOffsets()));
    }

    private CallResult<Target> target(String name, CallerAccess caller) {
        return switch (topics.findOrCreate(name, caller)) {
            case CallResult.Success<TopicImage>(TopicImage topic) ->
                    producer.form(topic)
                            .map(form -> new Target(topic, form, producer.stableKeys(topic, form)));
            case CallResult.Failure<TopicImage>(Rejection why) -> CallResult.failure(why);
        };
    }

    private @Nullable Rejection precheck(CallerAccess caller, AtomicWrite requested) {
        if (topics.known() instanceof CallResult.Failure<MetadataImage>(Rejection loading)) {
            return loading;
        }
        Rejection rejection = null;
        Set<String> written = new LinkedHashSet<>();
        requested.records().forEach(record -> written.add(record.topic()));
        for (String topic : written) {
            rejection =
                    rejection == null
                            ? caller.rejection(Operation.WRITE, ResourceKind.TOPIC, topic)
                            : rejection;
        }
        for (String group : requested.nextOffsets().keySet()) {
            rejection =
                    rejection == null
                            ? caller.rejection(Operation.READ, ResourceKind.GROUP, group)
                            : rejection;
        }
        Set<TopicPartition> read = new LinkedHashSet<>();
        requested.nextOffsets().values().forEach(offsets -> read.addAll(offsets.keySet()));
        for (TopicPartition partition : read) {
            rejection =
                    rejection == null
                            ? caller.rejection(
                                    Operation.READ, ResourceKind.TOPIC, partition.topic())
                            : rejection;
            rejection = rejection == null ? checkPartitionExists(partition) : rejection;
        }
        return rejection == null ? rejection(requested.records().size()) : rejection;
    }

    private @Nullable Rejection checkPartitionExists(TopicPartition partition) {
        TopicImage topic = topics.image().topic(partition.topic());
        return topic != null && topic.partition(partition.partition()) != null
                ? null
                : new Rejection(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "cannot commit an offset for partition "
                                + partition
                                + ", which does not exist");
    }

    private static @Nullable Rejection rejection(int recordCount) {
        if (recordCount > RECORDS_MAX) {
            return new Rejection(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "the atomic write has more than "
                            + RECORDS_MAX
                            + " records, which is the limit"
                            + ": send them in several requests");
        }
        return null;
    }

    private CallResult<TopicRecord> place(
            CallerAccess caller, Target target, NewRecord record, Expansion expansion) {
        TopicImage topic = target.topic();
        Rejection rejection = topics.rejection(topic.name(), record, clock.nowMs());
        return rejection != null
                ? CallResult.failure(rejection)
                : producer.admit(
                                caller,
                                topic,
                                target.form(),
                                target.keys(),
                                record,
                                topics.recordBytesMax(topic.name()))
                        .flatMap(placed -> {
                            Rejection noMemory = expansion.add(record, placed);
                            return noMemory == null
                                    ? CallResult.of(
                                            new TopicRecord(
                                                    record.delay() == null
                                                            ? topic.name()
                                                            : ScheduleTopics.of(topic.name()),
                                                    placed))
                                    : CallResult.failure(noMemory);
                        });
    }

    private static Rejection ofRecord(int number, Rejection why) {
        return new Rejection(
                why.reason(),
                "record " + number + " failed, so no records were written: " + why.message(),
                why.waitMs());
    }
}
