package io.taffrail.gateway.transaction;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.StableKeys;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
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
public final class Admission {

    /** The positions of all records must fit in one record of the idempotency key topic. */
    public static final int RECORDS_MAX = 10_000;

    /** A topic and the encoding of its records. */
    private record Target(TopicImage topic, RecordForm form, @Nullable StableKeys keys) {}

    /** Reserves the memory of records that a schema has made larger, such as by default values. */
    @FunctionalInterface
    public interface Expansion {
        /** Called for each record of a write. Returns why there is no memory, or null. */
        @Nullable Rejected add(NewRecord requested, NewRecord encoded);
    }

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final Clock clock;

    public Admission(TopicDirectory topics, BatchingProducer producer, Clock clock) {
        this.topics = topics;
        this.producer = producer;
        this.clock = clock;
    }

    /** Validates a write to one topic, which has already been looked up for the caller. */
    public Answer<AtomicWrite> admit(
            CallerAccess caller, TopicImage topic, List<NewRecord> records, Expansion expansion) {
        Answer<RecordForm> found = producer.form(topic);
        if (!(found instanceof Answer.Given<RecordForm>(RecordForm form))) {
            return found.map(_ -> new AtomicWrite(List.of(), Map.of()));
        }
        return admit(caller, topic, form, records, expansion);
    }

    /** Validates a write to one topic, with a record form chosen by the caller. */
    public Answer<AtomicWrite> admit(
            CallerAccess caller,
            TopicImage topic,
            RecordForm form,
            List<NewRecord> records,
            Expansion expansion) {
        var target = new Target(topic, form, producer.stableKeys(topic, form));
        List<TopicRecord> placed = new ArrayList<>();
        for (NewRecord record : records) {
            switch (place(caller, target, record, expansion)) {
                case Answer.Given<TopicRecord>(TopicRecord at) -> placed.add(at);
                case Answer.Refused<TopicRecord>(Rejected why) -> {
                    return Answer.refused(records.size() == 1 ? why : ofRecord(placed.size(), why));
                }
            }
        }
        Rejected objection = objection(placed.size());
        return objection == null
                ? Answer.of(new AtomicWrite(placed, Map.of()))
                : Answer.refused(objection);
    }

    /**
     * Validates a write to any topics and groups. No topic is created until all permissions have
     * been checked.
     */
    public Answer<AtomicWrite> admit(CallerAccess caller, AtomicWrite asked, Expansion expansion) {
        Rejected objection = objectionToAll(caller, asked);
        if (objection != null) {
            return Answer.refused(objection);
        }
        Map<String, Target> found = new HashMap<>();
        List<TopicRecord> placed = new ArrayList<>();
        for (TopicRecord record : asked.records()) {
            Target target = found.get(record.topic());
            if (target == null) {
                switch (target(record.topic(), caller)) {
                    case Answer.Given<Target>(Target known) -> target = known;
                    case Answer.Refused<Target>(Rejected why) -> {
                        return Answer.refused(ofRecord(placed.size(), why));
                    }
                }
                found.put(record.topic(), target);
            }
            switch (place(caller, target, record.record(), expansion)) {
                case Answer.Given<TopicRecord>(TopicRecord at) -> placed.add(at);
                case Answer.Refused<TopicRecord>(Rejected why) -> {
                    return Answer.refused(ofRecord(placed.size(), why));
                }
            }
        }
        return Answer.of(new AtomicWrite(placed, asked.nextOffsets()));
    }

    private Answer<Target> target(String name, CallerAccess caller) {
        return switch (topics.findOrCreate(name, caller)) {
            case Answer.Given<TopicImage>(TopicImage topic) ->
                    producer.form(topic)
                            .map(form -> new Target(topic, form, producer.stableKeys(topic, form)));
            case Answer.Refused<TopicImage>(Rejected why) -> Answer.refused(why);
        };
    }

    private @Nullable Rejected objectionToAll(CallerAccess caller, AtomicWrite asked) {
        Rejected objection = null;
        Set<String> written = new LinkedHashSet<>();
        asked.records().forEach(record -> written.add(record.topic()));
        for (String topic : written) {
            objection =
                    objection == null
                            ? caller.objection(Operation.WRITE, ResourceKind.TOPIC, topic)
                            : objection;
        }
        for (String group : asked.nextOffsets().keySet()) {
            objection =
                    objection == null
                            ? caller.objection(Operation.READ, ResourceKind.GROUP, group)
                            : objection;
        }
        Set<TopicPartition> read = new LinkedHashSet<>();
        asked.nextOffsets().values().forEach(offsets -> read.addAll(offsets.keySet()));
        for (TopicPartition partition : read) {
            objection =
                    objection == null
                            ? caller.objection(
                                    Operation.READ, ResourceKind.TOPIC, partition.topic())
                            : objection;
            objection = objection == null ? absence(partition) : objection;
        }
        return objection == null ? objection(asked.records().size()) : objection;
    }

    private @Nullable Rejected absence(TopicPartition partition) {
        TopicImage topic = topics.image().topic(partition.topic());
        return topic != null && topic.partition(partition.partition()) != null
                ? null
                : new Rejected(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "cannot commit an offset for partition "
                                + partition
                                + ", which does not exist");
    }

    private @Nullable Rejected objection(int recordCount) {
        if (recordCount > RECORDS_MAX) {
            return new Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "the atomic write has more than "
                            + RECORDS_MAX
                            + " records, which is the limit"
                            + ": send them in several requests");
        }
        return objection(topics.image());
    }

    /** Returns why the cluster does not support transactions, or null. */
    private static @Nullable Rejected objection(MetadataImage image) {
        short level = image.featureLevel(RulesLevels.FEATURE);
        return level >= RulesLevels.TRANSACTIONS
                ? null
                : new Rejected(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "transactions require "
                                + RulesLevels.FEATURE
                                + " level "
                                + RulesLevels.TRANSACTIONS
                                + ", but this cluster is at level "
                                + level
                                + ": run kafka-features upgrade once all nodes are upgraded");
    }

    private Answer<TopicRecord> place(
            CallerAccess caller, Target target, NewRecord record, Expansion expansion) {
        TopicImage topic = target.topic();
        Rejected objection = topics.objection(topic.name(), record, clock.nowMs());
        return objection != null
                ? Answer.refused(objection)
                : producer.admit(
                                caller,
                                topic,
                                target.form(),
                                target.keys(),
                                record,
                                topics.recordBytesMax(topic.name()))
                        .flatMap(placed -> {
                            Rejected noMemory = expansion.add(record, placed);
                            return noMemory == null
                                    ? Answer.of(new TopicRecord(topic.name(), placed))
                                    : Answer.refused(noMemory);
                        });
    }

    private static Rejected ofRecord(int number, Rejected why) {
        return new Rejected(
                why.reason(),
                "record " + number + " failed, so no records were written: " + why.message(),
                why.waitMs());
    }
}
