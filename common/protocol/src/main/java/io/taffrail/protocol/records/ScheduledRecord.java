package io.taffrail.protocol.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pending record, as a schedule stores it and as its topic receives it. See
 * docs/formats/schedule.md.
 *
 * @param id the key in the schedule
 * @param key the key in the topic
 * @param value null to deliver a tombstone
 * @param headers without those that describe the delivery
 * @param partition the partition in the topic, or -1 for that of the key
 */
public record ScheduledRecord(
        byte[] id,
        long dueMs,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers,
        int partition) {

    public static final String AT = "deliver-at";
    public static final String ID = "deliver-id";
    public static final String KEY = "deliver-key";
    public static final String PARTITION = "deliver-partition";
    public static final String TOMBSTONE = "deliver-tombstone";

    /** Marks the tombstone of a cancellation that came in time. */
    public static final String CANCELLED = "deliver-cancelled";

    /** Marks the tombstone of a delivery. */
    private static final String RELEASED = "deliver-released";

    public static final long NO_TIME = -1;

    /** November 2286. A larger number is probably in a finer unit. */
    public static final long DUE_MS_MAX = 9_999_999_999_999L;

    /** March 1973. A smaller number is probably in seconds. */
    private static final long NUMBER_MS_MIN = 100_000_000_000L;

    public static final String TIME_ADVICE =
            "use a time with a zone between the years 1970 and 2286, such as 2026-11-20T10:00:00Z, or milliseconds since the epoch";

    private static final ByteBuffer AT_BYTES = UTF_8.encode(AT);
    private static final ByteBuffer KEY_BYTES = UTF_8.encode(KEY);
    private static final ByteBuffer CANCELLED_BYTES = UTF_8.encode(CANCELLED);
    private static final ByteBuffer RELEASED_BYTES = UTF_8.encode(RELEASED);
    private static final byte[] TRUE = "true".getBytes(UTF_8);
    private static final int QUOTED_CHARS_MAX = 64;

    /** More than a delivery adds to a record besides its id. */
    private static final int ADDED_BYTES_MAX = 80;

    /** A record that describes no delivery. The message continues a sentence about it. */
    public static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * What the receiving topic requires.
     *
     * @param bytesMax its maximum batch size
     */
    public record Target(String topic, int partitions, boolean isCompacted, int bytesMax) {}

    /** Parses epoch milliseconds or RFC 3339, and returns {@link #NO_TIME} for anything else. */
    public static long parseTime(String text) {
        long timeMs;
        try {
            if (text.indexOf(':') < 0) {
                timeMs = Long.parseLong(text);
                return timeMs >= NUMBER_MS_MIN && timeMs <= DUE_MS_MAX ? timeMs : NO_TIME;
            }
            // Rounds up, so that a record is not early by a fraction.
            timeMs = OffsetDateTime.parse(text).toInstant().plusNanos(999_999).toEpochMilli();
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            return NO_TIME;
        }
        return timeMs >= 0 && timeMs <= DUE_MS_MAX ? timeMs : NO_TIME;
    }

    /** The time of a stored record, or {@link #NO_TIME}. */
    public static long dueMs(BatchReader stored) {
        ByteBuffer time = LastHeader.of(stored, AT_BYTES);
        return time == null ? NO_TIME : parseTime(new String(copy(time), UTF_8));
    }

    /** The key that a stored record would be delivered with; null for a tombstone. */
    public static @Nullable ByteBuffer deliveredKey(BatchReader stored) {
        if (stored.valueLength() < 0) {
            return null;
        }
        if (LastHeader.of(stored, KEY_BYTES) instanceof ByteBuffer key) {
            return key;
        }
        try {
            // A header without a value means that the record has no key.
            return PackedHeaders.of(stored).stream().anyMatch(each -> each.key().equals(KEY))
                    ? null
                    : stored.key();
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("The headers of a parsed record are invalid.", e);
        }
    }

    public static boolean hasTime(BatchReader stored) {
        return LastHeader.of(stored, AT_BYTES) != null;
    }

    public static boolean isCancellation(BatchReader tombstone) {
        return LastHeader.of(tombstone, CANCELLED_BYTES) != null;
    }

    public static boolean isRelease(BatchReader tombstone) {
        return LastHeader.of(tombstone, RELEASED_BYTES) != null;
    }

    public static List<RecordHeader> releaseHeaders() {
        return List.of(new RecordHeader(RELEASED, TRUE));
    }

    public static List<RecordHeader> cancellationHeaders() {
        return List.of(new RecordHeader(CANCELLED, TRUE));
    }

    /** Reads a stored record that is not a tombstone. */
    public static ScheduledRecord read(BatchReader stored) throws Invalid, CorruptBatchException {
        ByteBuffer storedKey = stored.key();
        ByteBuffer storedValue = stored.value();
        if (storedKey == null || storedValue == null) {
            throw new Invalid(
                    "has no key or no value: use the key as its id, and the header "
                            + TOMBSTONE
                            + " with an empty value to deliver a tombstone");
        }
        byte[] id = copy(storedKey);
        byte[] key = id;
        byte[] value = copy(storedValue);
        long dueMs = NO_TIME;
        int partition = -1;
        List<RecordHeader> others = new PackedHeaders();
        for (RecordHeader header : PackedHeaders.of(stored)) {
            switch (header.key()) {
                case AT -> dueMs = time(text(header));
                case KEY -> key = header.value();
                case PARTITION -> partition = partition(text(header));
                case TOMBSTONE -> {
                    if (!text(header).equals("true") || storedValue.hasRemaining()) {
                        throw new Invalid(
                                "has the header "
                                        + TOMBSTONE
                                        + ": set it to true with an empty value, or omit it");
                    }
                    value = null;
                }
                case ID -> {}
                default -> others.add(header);
            }
        }
        if (dueMs == NO_TIME) {
            throw new Invalid("has no header " + AT + ": " + TIME_ADVICE);
        }
        return new ScheduledRecord(id, dueMs, key, value, others, partition);
    }

    private static long time(String text) throws Invalid {
        long timeMs = parseTime(text);
        if (timeMs == NO_TIME) {
            throw new Invalid("has the invalid " + AT + " " + quoted(text) + ": " + TIME_ADVICE);
        }
        return timeMs;
    }

    private static int partition(String text) throws Invalid {
        if (!text.matches("[0-9]{1,9}")) {
            throw new Invalid(
                    "has the invalid "
                            + PARTITION
                            + " "
                            + quoted(text)
                            + ": use a number in decimal digits");
        }
        return Integer.parseInt(text);
    }

    private static String quoted(String text) {
        return "'"
                + (text.length() > QUOTED_CHARS_MAX
                        ? text.substring(0, QUOTED_CHARS_MAX) + "…"
                        : text)
                + "'";
    }

    private static String text(RecordHeader header) {
        byte[] value = header.value();
        return value == null ? "" : new String(value, UTF_8);
    }

    private static byte[] copy(ByteBuffer view) {
        byte[] bytes = new byte[view.remaining()];
        view.get(view.position(), bytes);
        return bytes;
    }

    public byte[] storedValue() {
        return value == null ? new byte[0] : value;
    }

    public List<RecordHeader> storedHeaders() {
        List<RecordHeader> all = ownHeaders();
        // A number is parsed several times faster, which shortens the loading of a schedule.
        all.add(dueMs < NUMBER_MS_MIN ? timeHeader() : header(AT, Long.toString(dueMs)));
        all.add(new RecordHeader(KEY, key));
        if (partition >= 0) {
            all.add(header(PARTITION, Integer.toString(partition)));
        }
        if (value == null) {
            all.add(new RecordHeader(TOMBSTONE, TRUE));
        }
        return all;
    }

    public List<RecordHeader> deliveredHeaders() {
        List<RecordHeader> all = ownHeaders();
        all.add(new RecordHeader(ID, id));
        all.add(timeHeader());
        return all;
    }

    private List<RecordHeader> ownHeaders() {
        List<RecordHeader> own = new PackedHeaders();
        own.addAll(headers);
        return own;
    }

    private RecordHeader timeHeader() {
        return header(AT, Instant.ofEpochMilli(dueMs).toString());
    }

    private static RecordHeader header(String name, String text) {
        return new RecordHeader(name, text.getBytes(UTF_8));
    }

    /** Why the topic would reject the delivered record. The message continues a sentence. */
    public @Nullable Rejection violation(Target target) {
        if (key == null && target.isCompacted()) {
            return new Rejection(
                    ErrorCode.INVALID_RECORD,
                    "has no key, but topic %s is compacted: add a key, or change its cleanup.policy"
                            .formatted(target.topic()));
        }
        if (partition >= target.partitions()) {
            return new Rejection(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "is for partition %d, which topic %s does not have: use a partition from 0 to %d"
                            .formatted(partition, target.topic(), target.partitions() - 1));
        }
        if (BatchWriter.sizeOfSingle(key, value, headers) + id.length + ADDED_BYTES_MAX
                <= target.bytesMax()) {
            return null;
        }
        long bytes = BatchWriter.sizeOfSingle(key, value, deliveredHeaders());
        return bytes <= target.bytesMax()
                ? null
                : new Rejection(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "has %d bytes with the headers %s and %s, but topic %s accepts at most %d: send a smaller record, or increase the topic's max.message.bytes"
                                .formatted(bytes, ID, AT, target.topic(), target.bytesMax()));
    }
}
