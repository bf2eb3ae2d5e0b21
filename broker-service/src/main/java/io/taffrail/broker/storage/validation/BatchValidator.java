package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.HeapLimits;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchRecompressor;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.StoredCompression;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Validates a batch and each of its records before it is written, and recompresses it as the topic
 * requires. It holds a decompression window, so one instance is shared by all logs of a loop.
 */
public final class BatchValidator {

    /** The maximum decompressed size of a batch; only an attack would exceed it. */
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    private static final int RECORD_BYTES_MAX = 64 << 20;

    private final BatchHeader header = new BatchHeader();
    private final HeapLimits heap;
    private final SharedPool producerMemory;
    private final BatchReader reader;

    private final BatchRecompressor recompressor = new BatchRecompressor();

    private long maxTimestamp;
    private int maxTimestampDelta;
    private @Nullable RecordErrors recordErrors;

    public BatchValidator() {
        this(HeapLimits.OF_PROCESS, SharedPool.unlimited());
    }

    /**
     * @param producerMemory for the producer state of the logs that use this validator
     */
    public BatchValidator(SharedPool producerMemory) {
        this(HeapLimits.OF_PROCESS, producerMemory);
    }

    BatchValidator(HeapLimits heap, SharedPool producerMemory) {
        this.producerMemory = producerMemory;
        this.heap = heap;
        this.reader =
                new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX, heap.decompressedBytes());
    }

    /**
     * Validates the batch in the buffer, and sets its timestamp if the topic uses LogAppendTime.
     *
     * @return null if it may be appended
     */
    @Nullable Rejection validate(
            ByteBuffer batches, AppendOrigin origin, LogConfig config, long nowMs) {
        recordErrors = null;
        int position = batches.position();
        int sizeBytes = batches.remaining();
        if (sizeBytes < BatchHeader.SIZE_BYTES) {
            return new Rejection(
                    ErrorCode.CORRUPT_MESSAGE,
                    sizeBytes
                            + " bytes is too short for a record batch, whose header alone has "
                            + BatchHeader.SIZE_BYTES);
        }
        header.wrap(batches, position);
        Rejection rejection = validateHeader(sizeBytes, origin, config);
        return rejection != null
                ? rejection
                : validateRecords(batches, position, origin, config, nowMs);
    }

    private @Nullable Rejection validateHeader(
            int sizeBytes, AppendOrigin origin, LogConfig config) {
        if (header.magic() != BatchHeader.MAGIC) {
            return invalid(
                    "magic "
                            + header.magic()
                            + " is not 2: older message formats are not supported, upgrade the client");
        }
        if (header.batchLength() < BatchHeader.SIZE_BYTES - BatchHeader.PREFIX_BYTES
                || header.batchLength() > sizeBytes - BatchHeader.PREFIX_BYTES) {
            return new Rejection(
                    ErrorCode.CORRUPT_MESSAGE,
                    "batch length "
                            + header.batchLength()
                            + " does not match the "
                            + sizeBytes
                            + " bytes received");
        }
        if (header.sizeInBytes() != sizeBytes) {
            return invalid(
                    "a request must contain exactly one batch per partition, but "
                            + (sizeBytes - header.sizeInBytes())
                            + " bytes follow the first");
        }
        Rejection tooLarge = origin.isMarker() ? null : validateSize(sizeBytes, config);
        if (tooLarge != null) {
            return tooLarge;
        }
        if (!header.isCrcValid()) {
            return new Rejection(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the batch does not match its checksum "
                            + Integer.toHexString(header.crc())
                            + ": it was corrupted in transit, send it again");
        }
        return validateFields(origin);
    }

    private @Nullable Rejection validateSize(int sizeBytes, LogConfig config) {
        if (sizeBytes > config.maxMessageBytes()) {
            return new Rejection(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a batch of "
                            + sizeBytes
                            + " bytes exceeds max.message.bytes "
                            + config.maxMessageBytes()
                            + ": increase it on the topic, or send smaller batches");
        }
        if (config.isCompacted() && sizeBytes > heap.appendedBatchBytes()) {
            return new Rejection(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    ("a batch of %d bytes exceeds the %d bytes that this broker can compact in its heap: increase"
                                    + " TAFFRAIL_HEAP, or send smaller batches")
                            .formatted(sizeBytes, heap.appendedBatchBytes()));
        }
        if (sizeBytes > config.segmentBytes()) {
            return new Rejection(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "a batch of "
                            + sizeBytes
                            + " bytes exceeds segment.bytes "
                            + config.segmentBytes()
                            + ": increase it on the topic, or send smaller batches");
        }
        return null;
    }

    private @Nullable Rejection validateFields(AppendOrigin origin) {
        boolean isClient = origin.isClient();
        int count = header.recordCount();
        if (count <= 0 || header.lastOffsetDelta() != count - 1) {
            return invalid(
                    "record count "
                            + count
                            + " does not match last offset delta "
                            + header.lastOffsetDelta());
        }
        if (isClient && header.isControl()) {
            return invalid("only coordinators can write control records");
        }
        if (header.isLogAppendTime()) {
            return new Rejection(
                    ErrorCode.INVALID_TIMESTAMP,
                    "producers cannot set the timestamp type LogAppendTime; the broker sets it");
        }
        if (header.hasDeleteHorizon()) {
            return invalid("producers cannot set a delete horizon; compaction sets it");
        }
        if (isClient
                && header.hasProducerId()
                && (header.producerEpoch() < 0 || header.baseSequence() < 0)) {
            return invalid(
                    "producer "
                            + header.producerId()
                            + " sent epoch "
                            + header.producerEpoch()
                            + " and sequence "
                            + header.baseSequence()
                            + "; neither may be negative");
        }
        if (isClient && !header.hasProducerId() && header.isTransactional()) {
            return invalid("a transactional batch requires a producer id");
        }
        if (Compression.forId(header.compressionId()) == null) {
            return new Rejection(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                    "unknown compression type " + header.compressionId() + ": expected 0 to 4");
        }
        return null;
    }

    /** Why the batch's codec, or the one in which the topic stores it, cannot be used. */
    private @Nullable String codecFailure(LogConfig config) {
        String failure =
                Objects.requireNonNull(Compression.forId(header.compressionId())).loadFailure();
        StoredCompression stored = config.compression();
        return failure != null || stored == null || header.isControl()
                ? failure
                : stored.compression().loadFailure();
    }

    private @Nullable Rejection validateRecords(
            ByteBuffer batches, int position, AppendOrigin origin, LogConfig config, long nowMs) {
        if (codecFailure(config) instanceof String failure) {
            return new Rejection(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, failure);
        }
        RecordCheck check = origin.isUnchecked() ? config.recordCheck() : null;
        boolean needsKey = config.isCompacted() && !header.isControl();
        // Avoids overflow with extreme limits.
        long oldest =
                config.timestampBeforeMaxMs() == Long.MAX_VALUE
                        ? Long.MIN_VALUE
                        : nowMs - config.timestampBeforeMaxMs();
        long newest =
                config.timestampAfterMaxMs() > Long.MAX_VALUE - nowMs
                        ? Long.MAX_VALUE
                        : nowMs + config.timestampAfterMaxMs();
        boolean checksTimestamps = !config.isLogAppendTime() && !header.isControl();
        // A restore writes records that were accepted before, perhaps under a higher limit.
        boolean checksLength =
                header.compressionId() != Compression.NONE.id() && !config.isRestoring();
        long maxSeen = BatchHeader.NO_TIMESTAMP;
        int maxSeenDelta = 0;
        try {
            reader.open(batches, position);
            for (int delta = 0; reader.next(); delta++) {
                if (reader.offsetDelta() != delta) {
                    recordErrors = null;
                    return invalid("record " + delta + " has offset delta " + reader.offsetDelta());
                }
                long timestamp = reader.timestamp();
                if (checksLength && reader.length() > config.maxDecompressedBytes()) {
                    recordErrors()
                            .addTooLarge(delta, reader.length(), config.maxDecompressedBytes());
                } else if (needsKey && !reader.hasKey()) {
                    recordErrors().addKeyless(delta);
                } else if (checksTimestamps
                        && timestamp != BatchHeader.NO_TIMESTAMP
                        && (timestamp < oldest || timestamp > newest)) {
                    recordErrors().addTimestamp(delta, timestamp, oldest, newest);
                } else if (check != null) {
                    apply(check, delta);
                }
                if (timestamp > maxSeen) {
                    maxSeen = timestamp;
                    maxSeenDelta = delta;
                }
            }
        } catch (CorruptBatchException e) {
            recordErrors = null;
            return new Rejection(
                    e.isTooLarge() ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.INVALID_RECORD,
                    String.valueOf(e.getMessage()));
        }
        if (recordErrors != null) {
            return recordErrors.rejected();
        }
        stamp(config, nowMs, maxSeen, maxSeenDelta);
        return null;
    }

    private void apply(RecordCheck check, int delta) {
        Verdict verdict = check.validate(reader);
        if (verdict != Verdict.VALID) {
            recordErrors().addViolation(delta, check, verdict, reader);
        }
    }

    /** Whether the last validated batch may be accepted once more schemas are known. */
    boolean isRetriable() {
        RecordErrors known = recordErrors;
        return known != null && known.isRetriable();
    }

    private RecordErrors recordErrors() {
        RecordErrors known = recordErrors;
        if (known == null) {
            known = new RecordErrors();
            recordErrors = known;
        }
        return known;
    }

    /** The records for which the last validated batch was rejected, if any. */
    List<RecordFault> recordFaults() {
        RecordErrors known = recordErrors;
        return known == null ? List.of() : known.named();
    }

    private void stamp(LogConfig config, long nowMs, long maxSeen, int maxSeenDelta) {
        if (config.isLogAppendTime()) {
            header.stampLogAppendTime(nowMs);
            maxTimestamp = nowMs;
            maxTimestampDelta = 0;
        } else {
            // Lookups by timestamp rely on this field, so correct it.
            if (header.maxTimestamp() != maxSeen) {
                header.maxTimestamp(maxSeen);
            }
            maxTimestamp = maxSeen;
            maxTimestampDelta = maxSeenDelta;
        }
    }

    /**
     * The last validated batch, compressed as the topic requires. Transaction markers are
     * unchanged.
     *
     * @return null if the recompressed batch exceeds the topic's limit
     */
    public @Nullable ByteBuffer asStored(ByteBuffer batch, LogConfig config) {
        StoredCompression wanted = config.compression();
        if (wanted == null || header.wrap(batch, batch.position()).isControl()) {
            return batch;
        }
        int sizeBytesMax =
                (int)
                        Math.min(
                                Math.min(config.maxMessageBytes(), config.segmentBytes()),
                                heap.appendedBatchBytes());
        try {
            return recompressor.recompress(batch, wanted, sizeBytesMax);
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("a batch that was just read cannot be decompressed", e);
        }
    }

    /** The rejection for a null result of {@link #asStored}. */
    public Rejection tooLargeAsStored(LogConfig config) {
        return new Rejection(
                ErrorCode.MESSAGE_TOO_LARGE,
                "after recompression to the topic's compression.type, the batch exceeds max.message.bytes "
                        + config.maxMessageBytes()
                        + " or segment.bytes "
                        + config.segmentBytes()
                        + ": increase them on the topic, or send smaller batches"
                        + "; TAFFRAIL_HEAP also limits it, to "
                        + heap.appendedBatchBytes());
    }

    public SharedPool producerMemory() {
        return producerMemory;
    }

    /** The newest timestamp of the batch that was validated last. */
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /** The offset delta of the record with that timestamp. */
    public int maxTimestampDelta() {
        return maxTimestampDelta;
    }

    private static Rejection invalid(String message) {
        return new Rejection(ErrorCode.INVALID_RECORD, message);
    }
}
