package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ScheduledRecord;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a pending record that its topic would reject, so that its producer learns of it at once.
 *
 * @param target null if the topic does not exist
 * @param fullMessage why the schedule accepts only tombstones, or null
 * @param schemas the topic's own check, or null
 */
record ScheduleCheck(
        ScheduledRecord.@Nullable Target target,
        @Nullable String fullMessage,
        @Nullable RecordCheck schemas)
        implements RecordCheck {

    private record Fault(Verdict verdict, String text) {}

    static ScheduleCheck of(
            MetadataImage image,
            EffectiveConfigs configs,
            String topic,
            @Nullable RecordCheck schemas) {
        TopicImage found = image.topic(topic);
        LogConfig log = LogConfigs.of(configs, topic);
        return new ScheduleCheck(
                found == null
                        ? null
                        : new ScheduledRecord.Target(
                                topic,
                                found.partitions().size(),
                                log.isCompacted(),
                                Math.min(log.maxMessageBytes(), log.segmentBytes())),
                ScheduleConfigs.fullMessage(image, topic),
                schemas);
    }

    @Override
    public Verdict validate(BatchReader record) {
        Fault fault = fault(record);
        return fault == null ? Verdict.VALID : fault.verdict();
    }

    @Override
    public String violation(BatchReader record) {
        Fault fault = fault(record);
        return fault == null ? "has a schema that was only just registered: retry" : fault.text();
    }

    private @Nullable Fault fault(BatchReader stored) {
        if (stored.valueLength() < 0 && !ScheduledRecord.hasTime(stored)) {
            return null;
        }
        if (target == null) {
            return invalid("is for a topic that does not exist: create it first");
        }
        if (fullMessage != null) {
            return invalid("cannot be scheduled, because " + fullMessage);
        }
        try {
            ScheduledRecord record = ScheduledRecord.read(stored);
            Rejection violation = record.violation(target);
            if (violation != null) {
                return invalid(violation.message());
            }
            return schemas == null ? null : schemaFault(record, schemas);
        } catch (ScheduledRecord.Invalid | CorruptBatchException e) {
            return invalid(String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Fault schemaFault(ScheduledRecord record, RecordCheck check)
            throws CorruptBatchException {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.append(0, record.key(), record.value(), record.headers());
        try (var delivered = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            delivered.open(batch.build(), 0);
            Verdict verdict = delivered.next() ? check.validate(delivered) : Verdict.VALID;
            return verdict == Verdict.VALID ? null : new Fault(verdict, check.violation(delivered));
        }
    }

    private static Fault invalid(String text) {
        return new Fault(Verdict.VIOLATION, text);
    }
}
