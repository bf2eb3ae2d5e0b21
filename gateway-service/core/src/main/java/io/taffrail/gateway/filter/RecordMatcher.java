package io.taffrail.gateway.filter;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.HeaderIs;
import io.taffrail.gateway.filter.Condition.KeyIs;
import io.taffrail.gateway.filter.Condition.KeyStartsWith;
import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Conditions compiled for matching many records. A batch's raw bytes are checked first, and its
 * records only if a match is possible. Keys and values with a schema are matched as their decoded
 * JSON. Not thread-safe.
 */
public final class RecordMatcher {

    private final List<Anchor> anchors;
    private final List<RecordTest> tests;
    private final DataDecoder keys;
    private final DataDecoder values;
    private final KeyVersions keyVersions;

    /** One condition. */
    @FunctionalInterface
    private interface RecordTest {
        boolean holds(BatchReader record) throws CorruptBatchException;
    }

    /** Tests a byte range in place. */
    @FunctionalInterface
    private interface BytesTest {
        boolean holds(byte[] bytes, int from, int to);
    }

    /**
     * A record matches if it meets all conditions.
     *
     * @param schemas the schemas that the records may use
     */
    public RecordMatcher(List<Condition> conditions, KnownSchemas schemas, String topic) {
        keys = DataDecoder.ofKeys(schemas, topic);
        values = DataDecoder.ofValues(schemas, topic);
        keyVersions =
                conditions.stream()
                                        .anyMatch(each ->
                                                each instanceof KeyIs
                                                        || each
                                                                instanceof
                                                                Condition.Either(KeyIs _, var _))
                                && KeyVersions.of(schemas, topic)
                                        instanceof CallResult.Success<KeyVersions>(var known)
                        ? known
                        : KeyVersions.NONE;
        anchors = new ArrayList<>();
        for (Condition condition : conditions) {
            for (String text : texts(condition)) {
                Anchor anchor = Anchor.of(text, condition instanceof HasText);
                if (anchor != null) {
                    anchors.add(anchor);
                }
            }
        }
        tests = conditions.stream().map(this::test).toList();
    }

    /**
     * Whether the record has a schema, in which case its bytes need not contain a matching text
     * literally. All records of a batch come from the same producer.
     */
    public boolean isEncoded(BatchReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        return keys.json(key, record) != key || values.json(value, record) != value;
    }

    /**
     * Whether one of the records in these bytes may match.
     *
     * @param bytes the uncompressed records of a batch
     */
    public boolean mayMatch(byte[] bytes, int from, int to) {
        for (Anchor anchor : anchors) {
            if (!anchor.mayBeIn(bytes, from, to)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the reader's current record matches. */
    public boolean matches(BatchReader record) throws CorruptBatchException {
        for (RecordTest test : tests) {
            if (!test.holds(record)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the record is known not to match. One that does not fit its schema may match. */
    public boolean excludes(BatchReader record) throws CorruptBatchException {
        ByteBuffer value = record.value();
        return !matches(record)
                && !(value != null
                        && values.find(value, record, false)
                        && values.json(value, record) == value);
    }

    /** The texts that every matching record contains. */
    private static List<String> texts(Condition condition) {
        return switch (condition) {
            // The key has several encodings, and the binary ones do not contain the text.
            case KeyIs is when KeyBytes.of(is.key()).size() > 1 -> List.of();
            case KeyIs is -> List.of(is.key());
            case Condition.KeyIsText is -> List.of(is.key());
            case KeyStartsWith starts -> List.of(starts.prefix());
            case HeaderIs is -> List.of(is.name(), is.value());
            case ValueAt at when at.operator() == Operator.EQUAL ->
                    List.of(ValueTest.withoutZeros(at.operand()));
            case ValueAt at -> List.of(at.pointer().fieldName());
            case HasText has -> List.of(has.text());
            case Condition.Either _ -> List.of();
        };
    }

    private RecordTest test(Condition condition) {
        return switch (condition) {
            case KeyIs is -> {
                List<ByteBuffer> forms =
                        KeyBytes.of(is.key()).stream().map(ByteBuffer::wrap).toList();
                RecordTest isSame = sameKey(is.key());
                yield record -> {
                    // A long can also be valid under a schema, so the stored bytes match too.
                    ByteBuffer key = record.key();
                    return key != null
                            && (forms.contains(key)
                                    || forms.contains(keys.text(key, record))
                                    || isSame.holds(record));
                };
            }
            case Condition.KeyIsText is -> {
                ByteBuffer wanted = utf8(is.key());
                yield record -> wanted.equals(keys.text(record.key(), record));
            }
            case KeyStartsWith starts -> {
                ByteBuffer prefix = utf8(starts.prefix());
                yield record -> {
                    ByteBuffer key = keys.text(record.key(), record);
                    return key != null
                            && key.remaining() >= prefix.remaining()
                            && prefix.equals(key.slice(0, prefix.remaining()));
                };
            }
            case HeaderIs is -> {
                ByteBuffer name = utf8(is.name());
                ByteBuffer value = utf8(is.value());
                yield record -> hasHeader(record, name, value);
            }
            case ValueAt at -> {
                BytesTest value = new ValueTest(at)::holds;
                BytesTest test =
                        at.operator() == Operator.EQUAL
                                ? anchored(ValueTest.withoutZeros(at.operand()), false, value)
                                : value;
                var typed = new SchemaValueTest(at);
                yield record -> {
                    ByteBuffer stored = record.value();
                    ByteBuffer json = values.json(stored, record);
                    return json == null || json == stored
                            ? holds(stored, test)
                            : json.hasRemaining()
                                    && typed.holds(values.schema().schema().codec(), json);
                };
            }
            case Condition.Either either -> {
                RecordTest literal = test(either.literal());
                RecordTest normalized = test(either.normalized());
                yield record -> literal.holds(record) || normalized.holds(record);
            }
            case HasText has -> {
                BytesTest test = anchored(has.text(), true, new TextSearch(has.text())::isIn);
                yield record -> hasText(record, test);
            }
        };
    }

    /** A key with a schema may omit defaults, and may be stored with any version. */
    private RecordTest sameKey(String text) {
        List<ByteBuffer> wanted =
                keyVersions.forms(text.getBytes(StandardCharsets.UTF_8)).stream()
                        .map(form -> keyVersions.identity(ByteBuffer.wrap(form), null))
                        .toList();
        return record -> {
            ByteBuffer key = wanted.isEmpty() ? null : record.key();
            return key != null && wanted.contains(keyVersions.identity(key, record));
        };
    }

    /** Runs the test only on bytes that may contain the text. */
    private static BytesTest anchored(String text, boolean ignoreCase, BytesTest test) {
        Anchor anchor = Anchor.of(text, ignoreCase);
        return anchor == null
                ? test
                : (bytes, from, to) ->
                        anchor.mayBeIn(bytes, from, to) && test.holds(bytes, from, to);
    }

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)).asReadOnlyBuffer();
    }

    private static boolean hasHeader(BatchReader record, ByteBuffer name, ByteBuffer value)
            throws CorruptBatchException {
        if (record.headerCount() == 0) {
            return false;
        }
        boolean[] found = new boolean[1];
        record.forEachHeader((headerName, headerValue) ->
                found[0] |= name.equals(headerName) && value.equals(headerValue));
        return found[0];
    }

    private boolean hasText(BatchReader record, BytesTest test) throws CorruptBatchException {
        if (holds(values.json(record.value(), record), test)
                || holds(keys.json(record.key(), record), test)) {
            return true;
        }
        if (record.headerCount() == 0) {
            return false;
        }
        boolean[] found = new boolean[1];
        record.forEachHeader((name, value) -> found[0] |= holds(name, test) || holds(value, test));
        return found[0];
    }

    private static boolean holds(@Nullable ByteBuffer bytes, BytesTest test) {
        if (bytes == null) {
            return false;
        }
        if (bytes.hasArray()) {
            int from = bytes.arrayOffset() + bytes.position();
            return test.holds(bytes.array(), from, from + bytes.remaining());
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return test.holds(copy, 0, copy.length);
    }
}
