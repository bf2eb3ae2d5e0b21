package io.taffrail.broker.storage.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests each rule with the smallest batch that violates it, and with one that just satisfies it.
 */
class BatchValidatorTest {

    private static final long NOW_MS = LogFixture.NOW_MS;
    private static final LogConfig CONFIG = LogConfig.DEFAULT;
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = new byte[10];

    private static final int BATCH_LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int RECORD_COUNT_AT = 57;
    private static final int FIRST_RECORD_AT = 61;

    private final BatchValidator validator = new BatchValidator();

    @Test
    void acceptsAPlainBatchAndReportsItsNewestRecord() {
        ByteBuffer batch = batchAt(NOW_MS, NOW_MS + 5, NOW_MS + 2);

        assertThat(validate(batch, CONFIG)).isNull();
        assertThat(validator.maxTimestamp()).isEqualTo(NOW_MS + 5);
        assertThat(validator.maxTimestampDelta()).isEqualTo(1);
    }

    @Test
    void acceptsEveryCompressionType() {
        for (Compression compression : Compression.values()) {
            var writer = new BatchWriter(compression, 1 << 20);
            writer.append(NOW_MS, KEY, new byte[1000], List.of());
            assertThat(validate(writer.build(), CONFIG)).as("%s", compression).isNull();
        }
    }

    @Test
    void aCompressedRecordMayDecompressToTheLimitAndNoMore() {
        // Attributes, two deltas, the key with its length, the value with its length, no headers.
        int length = 3 + 2 + 1002 + 1;
        LogConfig enough = CONFIG.toBuilder().maxDecompressedBytes(length).build();
        LogConfig tooSmall = CONFIG.toBuilder().maxDecompressedBytes(length - 1).build();
        for (Compression compression : Compression.values()) {
            var writer = new BatchWriter(compression, 1 << 20);
            writer.append(NOW_MS, KEY, VALUE, List.of());
            writer.append(NOW_MS, KEY, new byte[1000], List.of());
            ByteBuffer batch = writer.build();

            assertThat(validate(batch, enough)).as("%s", compression).isNull();
            if (compression == Compression.NONE) {
                assertThat(validate(batch, tooSmall)).isNull();
            } else {
                assertRejected(
                        batch,
                        tooSmall,
                        ErrorCode.INVALID_RECORD,
                        "record 1 decompresses to 1008 bytes, which exceeds max.decompressed.message.bytes 1007");
            }
        }
    }

    @Test
    void aTimestampMayBeAsOldAsTheLimitAndNoOlder() {
        LogConfig config = timestamps(1000, 500);

        assertThat(validate(batchAt(NOW_MS - 1000), config)).isNull();
        assertRejected(
                batchAt(NOW_MS, NOW_MS - 1001),
                config,
                ErrorCode.INVALID_TIMESTAMP,
                "message.timestamp.before.max.ms");
    }

    @Test
    void aTimestampMayBeAsNewAsTheLimitAndNoNewer() {
        LogConfig config = timestamps(1000, 500);

        assertThat(validate(batchAt(NOW_MS + 500), config)).isNull();
        assertRejected(
                batchAt(NOW_MS, NOW_MS + 501),
                config,
                ErrorCode.INVALID_TIMESTAMP,
                "message.timestamp.after.max.ms");
    }

    @Test
    void extremeTimestampLimitsDoNotOverflow() {
        LogConfig config = timestamps(Long.MAX_VALUE, Long.MAX_VALUE);

        assertThat(validate(batchAt(0), config)).isNull();
        assertThat(validate(batchAt(Long.MAX_VALUE), config)).isNull();
    }

    @Test
    void aRecordWithoutATimestampIsExemptFromTimestampLimits() {
        assertThat(validate(batchAt(BatchHeader.NO_TIMESTAMP), timestamps(0, 0))).isNull();
    }

    @Test
    void logAppendTimeReplacesAnyProducerTimestamp() {
        ByteBuffer batch = batchAt(5, NOW_MS * 2);

        assertThat(validate(batch, logAppendTime())).isNull();

        var header = new BatchHeader().wrap(batch, 0);
        assertThat(header.isLogAppendTime()).isTrue();
        assertThat(header.maxTimestamp()).isEqualTo(NOW_MS);
        assertThat(header.isCrcValid()).isTrue();
        assertThat(validator.maxTimestamp()).isEqualTo(NOW_MS);
        assertThat(validator.maxTimestampDelta()).isZero();
    }

    @Test
    void aProducerMayNotClaimLogAppendTime() {
        ByteBuffer batch = batchAt(NOW_MS);
        setAttribute(batch, 0x08);

        assertRejected(batch, CONFIG, ErrorCode.INVALID_TIMESTAMP, "producers cannot set");
    }

    @Test
    void aWrongMaxTimestampInTheHeaderIsCorrected() {
        ByteBuffer batch = batchAt(NOW_MS, NOW_MS + 7);
        batch.putLong(MAX_TIMESTAMP_AT, NOW_MS + 60 * 60 * 1000L);
        fixCrc(batch);

        assertThat(validate(batch, CONFIG)).isNull();

        var header = new BatchHeader().wrap(batch, 0);
        assertThat(header.maxTimestamp()).isEqualTo(NOW_MS + 7);
        assertThat(header.isCrcValid()).isTrue();
    }

    @Test
    void aCompactedTopicRequiresAKeyInEveryRecord() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(NOW_MS, KEY, VALUE, List.of());
        writer.append(NOW_MS, (byte[]) null, VALUE, List.of());
        ByteBuffer batch = writer.build();

        assertThat(validate(batch, CONFIG)).isNull();
        assertRejected(batch, compacted(), ErrorCode.INVALID_RECORD, "record 1 has no key");
    }

    @Test
    void everyInvalidRecordIsReportedSoThatTheOthersCanBeRetried() {
        var writer = new BatchWriter(Compression.GZIP, 1 << 20);
        for (int i = 0; i < 300; i++) {
            boolean isWhole = i % 3 > 0;
            writer.append(NOW_MS, isWhole ? KEY : null, VALUE, List.of());
        }
        ByteBuffer batch = writer.build();

        assertRejected(batch, compacted(), ErrorCode.INVALID_RECORD, "100 records are invalid");
        assertThat(validator.recordFaults())
                .hasSize(100)
                .allMatch(fault -> fault.index() % 3 == 0)
                .first()
                .isEqualTo(
                        new RecordFault(
                                0, "record 0 has no key, which a compacted topic requires"));
        validate(batchAt(NOW_MS), compacted());
        assertThat(validator.recordFaults()).isEmpty();
    }

    @Test
    void anInvalidTimestampDeterminesTheErrorCode() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(NOW_MS, (byte[]) null, VALUE, List.of());
        writer.append(NOW_MS, KEY, VALUE, List.of());
        writer.append(Long.MAX_VALUE, KEY, VALUE, List.of());

        assertRejected(
                writer.build(), compacted(), ErrorCode.INVALID_TIMESTAMP, "record 0 has no key");
        assertThat(validator.recordFaults()).extracting(RecordFault::index).containsExactly(0, 2);
    }

    @Test
    void aCompactedTopicAcceptsATombstone() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(NOW_MS, KEY, (byte[]) null, List.of());

        assertThat(validate(writer.build(), compacted())).isNull();
    }

    @Test
    void aBatchMayBeAsLargeAsTheLimitAndNoLarger() {
        int sizeBytes = batchAt(NOW_MS).remaining();

        assertThat(validate(batchAt(NOW_MS), maxMessageBytes(sizeBytes))).isNull();
        assertRejected(
                batchAt(NOW_MS),
                maxMessageBytes(sizeBytes - 1),
                ErrorCode.MESSAGE_TOO_LARGE,
                "max.message.bytes " + (sizeBytes - 1));
    }

    @Test
    void aBatchLargerThanASegmentIsRejected() {
        int sizeBytes = batchAt(NOW_MS).remaining();

        assertThat(validate(batchAt(NOW_MS), CONFIG.withSegmentBytes(sizeBytes))).isNull();
        assertRejected(
                batchAt(NOW_MS),
                CONFIG.withSegmentBytes(sizeBytes - 1),
                ErrorCode.RECORD_LIST_TOO_LARGE,
                "segment.bytes");
    }

    @Test
    void theRecordCountMustAgreeWithTheLastOffsetDelta() {
        ByteBuffer fewer = batchAt(NOW_MS, NOW_MS);
        fewer.putInt(LAST_OFFSET_DELTA_AT, 5);
        fixCrc(fewer);
        assertRejected(fewer, CONFIG, ErrorCode.INVALID_RECORD, "last offset delta 5");

        ByteBuffer none = batchAt(NOW_MS);
        none.putInt(RECORD_COUNT_AT, 0);
        none.putInt(LAST_OFFSET_DELTA_AT, -1);
        fixCrc(none);
        assertRejected(none, CONFIG, ErrorCode.INVALID_RECORD, "record count 0");
    }

    @Test
    void theCountsMustAgreeWithTheRecordsThemselves() {
        ByteBuffer more = batchAt(NOW_MS, NOW_MS);
        counts(more, 3);
        assertRejected(more, CONFIG, ErrorCode.INVALID_RECORD, "is truncated");

        ByteBuffer fewer = batchAt(NOW_MS, NOW_MS);
        counts(fewer, 1);
        assertRejected(fewer, CONFIG, ErrorCode.INVALID_RECORD, "trailing bytes after the last");
    }

    @Test
    void offsetDeltasMustCountUpFromZero() {
        ByteBuffer batch = batchAt(NOW_MS);
        int deltaAt = FIRST_RECORD_AT + 3; // after length, attributes and timestamp delta
        assertThat(batch.get(deltaAt)).isZero();
        batch.put(deltaAt, (byte) 2); // 1, zig-zagged
        fixCrc(batch);

        assertRejected(batch, CONFIG, ErrorCode.INVALID_RECORD, "record 0 has offset delta 1");
    }

    @Test
    void aBitFlippedInTransitIsDetected() {
        ByteBuffer batch = batchAt(NOW_MS);
        int at = batch.limit() - 1;
        batch.put(at, (byte) (batch.get(at) ^ 1));

        assertRejected(batch, CONFIG, ErrorCode.CORRUPT_MESSAGE, "checksum");
    }

    @Test
    void olderFormatsAreRejected() {
        ByteBuffer batch = batchAt(NOW_MS);
        batch.put(MAGIC_AT, (byte) 1);

        assertRejected(batch, CONFIG, ErrorCode.INVALID_RECORD, "magic 1 is not 2");
    }

    @Test
    void controlBatchesComeFromCoordinatorsOnly() {
        ByteBuffer batch = control();

        assertRejected(batch, CONFIG, ErrorCode.INVALID_RECORD, "only coordinators");
        assertThat(validator.validate(batch, AppendOrigin.COORDINATOR, CONFIG, NOW_MS)).isNull();
    }

    @Test
    void aRequestHoldsOneBatchForAPartition() {
        ByteBuffer one = batchAt(NOW_MS);
        ByteBuffer two = ByteBuffer.allocate(2 * one.limit()).put(one).put(batchAt(NOW_MS)).flip();

        assertRejected(two, CONFIG, ErrorCode.INVALID_RECORD, "exactly one batch");
    }

    @Test
    void aLengthThatDoesNotMatchTheReceivedBytesIsCorrupt() {
        for (int length : new int[] {Integer.MIN_VALUE, -1, 0, 48, 10_000, Integer.MAX_VALUE}) {
            ByteBuffer batch = batchAt(NOW_MS);
            batch.putInt(BATCH_LENGTH_AT, length);
            assertRejected(batch, CONFIG, ErrorCode.CORRUPT_MESSAGE, "batch length " + length);
        }
    }

    @Test
    void aBatchShorterThanItsHeaderIsRejected() {
        ByteBuffer cut = batchAt(NOW_MS).limit(BatchHeader.SIZE_BYTES - 1);

        assertRejected(
                cut, CONFIG, ErrorCode.CORRUPT_MESSAGE, "60 bytes is too short for a record batch");
    }

    @Test
    void aProducerWithAnIdNeedsAnEpochAndASequence() {
        for (short[] pair : new short[][] {{-1, 0}, {0, -1}}) {
            var writer = new BatchWriter(Compression.NONE, 1 << 20).producer(7, pair[0], pair[1]);
            writer.append(NOW_MS, KEY, VALUE, List.of());
            assertRejected(
                    writer.build(), CONFIG, ErrorCode.INVALID_RECORD, "neither may be negative");
        }
    }

    @Test
    void aTransactionNeedsAProducer() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20).transactional();
        writer.append(NOW_MS, KEY, VALUE, List.of());

        assertRejected(writer.build(), CONFIG, ErrorCode.INVALID_RECORD, "requires a producer id");
    }

    @Test
    void onlyTheCompactorMaySetADeleteHorizon() {
        ByteBuffer batch = batchAt(NOW_MS);
        setAttribute(batch, 0x40);

        assertRejected(batch, CONFIG, ErrorCode.INVALID_RECORD, "compaction sets it");
    }

    @Test
    void anUnknownCodecIsNamedInTheError() {
        ByteBuffer batch = batchAt(NOW_MS);
        setAttribute(batch, 5);

        assertRejected(
                batch,
                CONFIG,
                ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                "unknown compression type 5");
    }

    @Test
    void bytesThatCannotBeDecompressedAreRejected() {
        for (Compression compression : Compression.values()) {
            if (compression != Compression.NONE) {
                ByteBuffer batch = batchAt(NOW_MS, NOW_MS);
                setAttribute(batch, compression.id());
                assertThat(validate(batch, CONFIG))
                        .as("%s", compression)
                        .extracting(Rejection::reason)
                        .isEqualTo(ErrorCode.INVALID_RECORD);
            }
        }
    }

    private Rejection validate(ByteBuffer batch, LogConfig config) {
        return validator.validate(batch, AppendOrigin.CLIENT, config, NOW_MS);
    }

    private void assertRejected(
            ByteBuffer batch, LogConfig config, ErrorCode reason, String words) {
        byte[] before = batch.array().clone();
        Rejection rejected = validate(batch, config);
        assertThat(rejected).as("the verdict").isNotNull();
        assertThat(rejected.reason()).as(rejected.message()).isEqualTo(reason);
        assertThat(rejected.message()).contains(words);
        assertThat(batch.array()).as("a refused batch stays as it came").isEqualTo(before);
    }

    private static ByteBuffer batchAt(long... timestamps) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (long timestamp : timestamps) {
            writer.append(timestamp, KEY, VALUE, List.of());
        }
        return writer.build();
    }

    private static ByteBuffer control() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20).producer(7, (short) 0, -1);
        writer.control().append(NOW_MS, KEY, VALUE, List.of());
        return writer.build();
    }

    private static void counts(ByteBuffer batch, int count) {
        batch.putInt(RECORD_COUNT_AT, count).putInt(LAST_OFFSET_DELTA_AT, count - 1);
        fixCrc(batch);
    }

    private static void setAttribute(ByteBuffer batch, int bits) {
        batch.putShort(ATTRIBUTES_AT, (short) (batch.getShort(ATTRIBUTES_AT) | bits));
        fixCrc(batch);
    }

    private static void fixCrc(ByteBuffer batch) {
        new BatchHeader().wrap(batch, 0).updateCrc();
    }

    private static LogConfig timestamps(long beforeMaxMs, long afterMaxMs) {
        return CONFIG.toBuilder()
                .timestampBeforeMaxMs(beforeMaxMs)
                .timestampAfterMaxMs(afterMaxMs)
                .build();
    }

    private static LogConfig logAppendTime() {
        return timestamps(1000, 1000).toBuilder().isLogAppendTime(true).build();
    }

    private static LogConfig compacted() {
        return CONFIG.toBuilder().isDeleted(false).isCompacted(true).build();
    }

    private static LogConfig maxMessageBytes(int bytes) {
        return CONFIG.toBuilder().maxMessageBytes(bytes).build();
    }
}
