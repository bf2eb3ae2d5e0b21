package io.taffrail.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Infers from older records the types of named fields that are null or empty in the sample. */
final class OlderValues {

    private static final int RECORDS_MIN = 1_000;
    private static final int RECORDS_MAX = 100_000;
    private static final int BYTES_MAX = 64 << 20;

    private OlderValues() {}

    /**
     * @param add adds a record to a shape
     */
    static void complete(
            FieldShape sample,
            FieldUse row,
            TopicLog log,
            BiConsumer<FieldShape, ScannedRecord> add) {
        var older = new FieldShape();
        if (gaps(sample, older, row).isEmpty()) {
            return;
        }
        try (RecordReader reader = log.scan(RecordParts.VALUE).get()) {
            long count = 0;
            long bytes = 0;
            while (count < RECORDS_MAX
                    && bytes < BYTES_MAX
                    && (count < RECORDS_MIN
                            || !gaps(sample, older, row).stream().allMatch(Gap::isFilled))) {
                List<ScannedRecord> records = reader.next();
                if (records.isEmpty()) {
                    break;
                }
                for (ScannedRecord record : records) {
                    add.accept(older, record);
                    bytes += record.bytes();
                }
                count += records.size();
            }
        }
        for (Gap gap : gaps(sample, older, row)) {
            if (gap.older != null) {
                gap.empty.absorb(gap.older);
            }
        }
    }

    private record Gap(FieldShape empty, @Nullable FieldShape older) {

        boolean isFilled() {
            return older != null && older.kinds() > 0;
        }
    }

    private static List<Gap> gaps(FieldShape sample, @Nullable FieldShape older, FieldUse use) {
        if (sample.kinds() == 0) {
            return use.needsType() ? List.of(new Gap(sample, older)) : List.of();
        }
        List<Gap> gaps = new ArrayList<>();
        if (sample.items != null) {
            // Functions such as unnest compute with the elements without naming them.
            FieldUse elements =
                    use.isTyped() && sample.items.kinds() == 0 ? use : use.field(FieldUse.ELEMENT);
            gaps.addAll(gaps(sample.items, older == null ? null : older.items, elements));
        }
        if (sample.fields != null) {
            Map<String, FieldShape> found =
                    older == null || older.fields == null ? Map.of() : older.fields;
            sample.fields.forEach(
                    (name, field) -> gaps.addAll(gaps(field, found.get(name), use.field(name))));
        }
        return gaps;
    }
}
