package io.taffrail.gateway.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.records.ScheduledRecord;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a record with a {@link Delay} into a record of its topic's schedule. Thread-safe. */
final class PendingRecords {

    /** A due record is read with its whole batch, so the batches of a schedule are small. */
    static final int BATCH_BYTES_MAX = 64 * 1024;

    /** A record's own headers with these names would change its delivery. */
    private static final Set<String> RESERVED =
            Set.of(ScheduledRecord.KEY, ScheduledRecord.PARTITION, ScheduledRecord.TOMBSTONE);

    private final TopicDirectory topics;
    private final ClusterAdmin admin;

    PendingRecords(TopicDirectory topics, ClusterAdmin admin) {
        this.topics = topics;
        this.admin = admin;
    }

    /** Blocks while the schedule is created. The sender needs no permission for that. */
    CallResult<TopicImage> findOrCreateSchedule(String topic) {
        MetadataImage image = topics.image();
        TopicImage schedule = ScheduleTopics.find(image, topic);
        Rejection rejection =
                schedule == null
                        ? ScheduleTopics.rejection(image, topic)
                        : MirrorConfigs.writeRejection(image, schedule.name());
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        return schedule == null
                ? topics.create(ScheduleTopics.of(topic), admin)
                : CallResult.of(schedule);
    }

    /**
     * @param record authorized and encoded for the topic
     */
    CallResult<NewRecord> toStored(
            CallerAccess sender, TopicImage topic, NewRecord record, Delay delay) {
        Rejection rejection = rejection(sender, topic, record, delay);
        if (rejection != null) {
            return CallResult.failure(rejection);
        }
        // A record that is scheduled again still has the headers of its last delivery.
        List<RecordHeader> headers = new PackedHeaders();
        for (RecordHeader header : record.headers()) {
            if (RESERVED.contains(header.key())) {
                return CallResult.failure(
                        ErrorCode.INVALID_RECORD,
                        "a scheduled record cannot have the header "
                                + header.key()
                                + ": rename it");
            }
            if (!header.key().equals(ScheduledRecord.AT)
                    && !header.key().equals(ScheduledRecord.ID)) {
                headers.add(header);
            }
        }
        var pending =
                new ScheduledRecord(
                        delay.id().getBytes(UTF_8),
                        delay.dueMs(),
                        record.key(),
                        record.value(),
                        headers,
                        record.partition());
        Rejection violation = pending.violation(topics.requirementsOf(topic));
        return violation != null
                ? CallResult.failure(violation.reason(), "the record " + violation.message())
                : CallResult.of(
                        new NewRecord(
                                pending.id(),
                                pending.storedValue(),
                                pending.storedHeaders(),
                                0,
                                delay.acceptedMs()));
    }

    private @Nullable Rejection rejection(
            CallerAccess sender, TopicImage topic, NewRecord record, Delay delay) {
        if (!delay.hasTime()) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "the record has deliver_id, but no time: add deliver_after or deliver_at");
        }
        if (record.timestampMs() != delay.acceptedMs()) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "a scheduled record gets the time of its delivery, and cannot have the timestamp "
                            + record.timestampMs()
                            + ": omit it");
        }
        TokenScope scope = sender.scope();
        if (delay.chosenId() != null && scope != null && scope.key() != null) {
            return new Rejection(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "a token for some keys cannot choose an id, which could replace a record of another key: omit the id");
        }
        String full = ScheduleConfigs.fullMessage(topics.image(), topic.name());
        return full == null ? null : new Rejection(ErrorCode.INVALID_RECORD, full);
    }
}
