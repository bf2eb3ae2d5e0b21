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
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Conditions compiled for matching many records. A batch's raw bytes are checked first, and its
 * records only if a match is possible. Keys and values with a schema are matched as their decoded
 * JSON. Not thread-safe.
 */
public final class RecordMatcher {

    private final List<Condition> conditions;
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
        this.conditions = List.copyOf(conditions);
        keys = DataDecoder.ofKeys(schemas, topic);
        values = DataDecoder.ofValues(schemas, topic);
        keyVersions =
                conditions.stream()
                                        .flatMap(RecordMatcher::alternatives)
                                        .anyMatch(KeyIs.class::isInstance)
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

    /**
     * Whether the record is known not to match. A condition on a key or a value that cannot be
     * decoded is undecided, and excludes nothing.
     */
    public boolean excludes(BatchReader record) throws CorruptBatchException {
        for (int i = 0; i < tests.size(); i++) {
            if (!tests.get(i).holds(record) && !isUndecided(conditions.get(i), record)) {
                return true;
            }
        }
        return false;
    }

    private boolean isUndecided(Condition condition, BatchReader record) {
        return switch (condition) {
            case KeyIs _, Condition.KeyIsText _, KeyStartsWith _ ->
                    keys.isUndecodable(record.key(), record);
            case ValueAt _, Condition.ValueNotIn _ -> values.isUndecodable(record.value(), record);
            case HasText _ ->
                    keys.isUndecodable(record.key(), record)
                            || values.isUndecodable(record.value(), record);
            case HeaderIs _ -> false;
            case Condition.AnyOf any -> isUndecided(any.alternatives().getFirst(), record);
        };
    }

    private static Stream<Condition> alternatives(Condition condition) {
        return condition instanceof Condition.AnyOf any
                ? any.alternatives().stream()
                : Stream.of(condition);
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
            case Condition.ValueNotIn notIn -> List.of(notIn.pointer().fieldName());
            case Condition.AnyOf _ -> List.of();
        };
    }

    private RecordTest test(Condition condition) {
        return switch (condition) {
            case KeyIs is -> anyKey(List.of(is));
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
            case ValueAt at -> anyValue(List.of(at));
            case Condition.ValueNotIn(JsonPointer pointer, List<String> operands) -> {
                RecordTest isListed =
                        anyValue(
                                operands.stream()
                                        .map(each -> new ValueAt(pointer, Operator.EQUAL, each))
                                        .toList());
                // One of the two holds for every element, and neither for a missing one.
                RecordTest exists =
                        anyValue(
                                List.of(
                                        new ValueAt(pointer, Operator.NOT_EQUAL, ""),
                                        new ValueAt(pointer, Operator.EQUAL, "")));
                yield record -> exists.holds(record) && !isListed.holds(record);
            }
            case Condition.AnyOf(List<Condition> all) ->
                    switch (all.getFirst()) {
                        case KeyIs _ -> anyKey(all.stream().map(KeyIs.class::cast).toList());
                        case ValueAt _ -> anyValue(all.stream().map(ValueAt.class::cast).toList());
                        default -> any(all.stream().map(this::test).toList());
                    };
            case HasText has -> {
                BytesTest test = anchored(has.text(), true, new TextSearch(has.text())::isIn);
                yield record -> hasText(record, test);
            }
        };
    }

    private static RecordTest any(List<RecordTest> alternatives) {
        return record -> {
            for (RecordTest each : alternatives) {
                if (each.holds(record)) {
                    return true;
                }
            }
            return false;
        };
    }

    private RecordTest anyKey(List<KeyIs> wanted) {
        Set<ByteBuffer> forms = new HashSet<>();
        // A key with a schema may omit defaults, and may be stored with any version.
        Set<ByteBuffer> identities = new HashSet<>();
        for (KeyIs each : wanted) {
            KeyBytes.of(each.key()).forEach(form -> forms.add(ByteBuffer.wrap(form)));
            for (byte[] form : keyVersions.forms(each.key().getBytes(StandardCharsets.UTF_8))) {
                identities.add(keyVersions.identity(ByteBuffer.wrap(form), null));
            }
        }
        return record -> {
            // A long can also be valid under a schema, so the stored bytes match too.
            ByteBuffer key = record.key();
            return key != null
                    && (forms.contains(key)
                            || (keys.text(key, record) instanceof ByteBuffer text
                                    && text != key
                                    && forms.contains(text))
                            || (!identities.isEmpty()
                                    && identities.contains(keyVersions.identity(key, record))));
        };
    }

    /** Decodes a value once for all comparisons. */
    private RecordTest anyValue(List<ValueAt> comparisons) {
        List<BytesTest> plain = comparisons.stream().map(RecordMatcher::plainValue).toList();
        List<SchemaValueTest> typed = comparisons.stream().map(SchemaValueTest::new).toList();
        return record -> {
            ByteBuffer stored = record.value();
            ByteBuffer json = values.json(stored, record);
            for (int i = 0; i < plain.size(); i++) {
                if (json == null || json == stored
                        ? holds(stored, plain.get(i))
                        : json.hasRemaining()
                                && typed.get(i).holds(values.schema().schema().codec(), json)) {
                    return true;
                }
            }
            return false;
        };
    }

    private static BytesTest plainValue(ValueAt at) {
        BytesTest value = new ValueTest(at)::holds;
        return at.operator() == Operator.EQUAL
                ? anchored(ValueTest.withoutZeros(at.operand()), false, value)
                : value;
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
