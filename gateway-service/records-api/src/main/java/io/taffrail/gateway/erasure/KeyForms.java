package io.taffrail.gateway.erasure;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.ScheduledRecord;
import io.taffrail.schema.format.InputEncoder.Notation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * The bytes that the keys of an erasure have in one topic. It recognizes what a read with {@code
 * key=KEY} returns, unless that merges different keys, and learns the encodings that only the log
 * can show.
 */
final class KeyForms {
    private static final ObjectReader EXACT =
            JsonMapper.shared().reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final String OTHER_VALUES =
            "values that a key schema adds, drops, renames or rounds. Name each key as a read returns it";
    private static final String OTHER_TYPE =
            "its type. Omit the key format to erase the key in every type";

    private final ErasedKeys keys;
    private final String topic;
    private final DataDecoder decoder;
    private final KeyVersions versions;

    /** The values are positions in the request, which can name a key twice. */
    private final Map<ByteBuffer, List<Integer>> stored = new HashMap<>();

    private final Map<ByteBuffer, List<Integer>> identities = new HashMap<>();

    /** The spaces and the order of fields do not matter in a key that has a schema. */
    private final Map<JsonNode, List<Integer>> objects = new HashMap<>();

    /** A record with such a form may have been written with the key, or with another one. */
    private final Map<ByteBuffer, List<Integer>> rounded = new HashMap<>();

    /** Whether a key is a string, by its newest encoding or else by its first record. */
    private final Map<Integer, Boolean> strings = new HashMap<>();

    private final Set<ByteBuffer> learned = new HashSet<>();
    private final BitSet ambiguous = new BitSet();
    private @Nullable String conflict;

    KeyForms(ErasedKeys keys, KnownSchemas schemas, String topic) {
        this.keys = keys;
        this.topic = topic;
        this.decoder = DataDecoder.ofKeys(schemas, topic);
        this.versions =
                keys.isText() ? orProblem(KeyVersions.of(schemas, topic)) : KeyVersions.NONE;
        for (int i = 0; i < keys.count(); i++) {
            String text = keys.texts.get(i);
            for (byte[] form : keys.plainForms(i)) {
                add(stored, ByteBuffer.wrap(form), i);
            }
            addEncodings(text.getBytes(UTF_8), i);
            if (keys.isText()) {
                addObject(UTF_8.encode(text), i);
            }
            if (keys.format == DataFormat.AUTO) {
                addNumbers(text, i);
            }
        }
    }

    /** The newest encoding defines the key. An older version's default can make another key. */
    private void addEncodings(byte[] given, int position) {
        ByteBuffer defined = null;
        Notation notation = keys.format == DataFormat.STRING ? Notation.STRING : Notation.UNSTATED;
        for (byte[] encoded : versions.forms(given, notation)) {
            ByteBuffer form = ByteBuffer.wrap(encoded);
            strings.putIfAbsent(position, isString(form, null));
            ByteBuffer identity = versions.identity(form, null);
            boolean isComplete = versions.isIdentityComplete(form, null);
            if (versions.rounds(given, encoded)
                    || (defined != null && !(isComplete && identity.equals(defined)))) {
                add(rounded, form, position);
                continue;
            }
            defined = identity;
            add(stored, form, position);
            addObject(decoder.json(form, null), position);
            add(isComplete ? identities : rounded, identity, position);
        }
    }

    private void addObject(@Nullable ByteBuffer text, int position) {
        if (text != null && parse(text) instanceof JsonNode object) {
            objects.computeIfAbsent(object, _ -> new ArrayList<>(1)).add(position);
        }
    }

    /** The int 825373492 has the bytes of the text 1234, which is someone else's key. */
    private void addNumbers(String text, int position) {
        for (byte[] number : KeyBytes.numbers(text)) {
            ByteBuffer form = ByteBuffer.wrap(number);
            if (KeyBytes.isText(number) || decoder.json(form, null) != form) {
                ambiguous.set(position);
            } else {
                add(stored, form, position);
            }
        }
    }

    /** Null unless it is a JSON object or array. */
    private static @Nullable JsonNode parse(ByteBuffer text) {
        try {
            JsonNode json = EXACT.readTree(UTF_8.decode(text.duplicate()).toString());
            return json.isContainer() ? json : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static void add(Map<ByteBuffer, List<Integer>> forms, ByteBuffer form, int position) {
        forms.computeIfAbsent(form, _ -> new ArrayList<>(1)).add(position);
    }

    /**
     * The positions of the keys that these bytes stand for; empty for any other key.
     *
     * @param record the record, whose headers may name the key's schema
     */
    List<Integer> match(@Nullable ByteBuffer key, @Nullable BatchReader record) {
        if (key == null) {
            return List.of();
        }
        List<Integer> found = stored.get(key);
        if (found != null || !keys.isText()) {
            return Objects.requireNonNullElse(found, List.of());
        }
        if (decoder.text(key, record) instanceof ByteBuffer text && text != key) {
            found = stored.get(text);
            if (found == null && !objects.isEmpty()) {
                found = objects.get(parse(text));
                // The spaces in a string matter, even if it looks like JSON.
                found = found != null && !isString(key, record) ? found : null;
            }
            if (found != null && hasOtherType(found.getFirst(), key, record)) {
                return conflict(OTHER_TYPE, found, record);
            }
        }
        if (found == null && !identities.isEmpty()) {
            found = identities.get(versions.identity(key, record));
            if (found != null && !versions.isIdentityComplete(key, record)) {
                return conflict(OTHER_VALUES, found, record);
            }
        }
        if (found == null) {
            return rounded.get(key) instanceof List<Integer> positions
                    ? conflict(OTHER_VALUES, positions, record)
                    : List.of();
        }
        if (stored.size() <= ErasureRequest.ENTRIES_MAX) {
            ByteBuffer copy = ByteBuffer.allocate(key.remaining()).put(key.duplicate()).flip();
            stored.put(copy, found);
            learned.add(copy);
        }
        return found;
    }

    /** A schema can have both the string 42 and the number 42. The default format names both. */
    private boolean hasOtherType(int position, ByteBuffer key, @Nullable BatchReader record) {
        boolean isString = isString(key, record);
        return keys.format == DataFormat.STRING
                && strings.computeIfAbsent(position, _ -> isString) != isString;
    }

    private boolean isString(ByteBuffer key, @Nullable BatchReader record) {
        return !Objects.equals(decoder.text(key, record), decoder.json(key, record));
    }

    private List<Integer> conflict(
            String difference, List<Integer> positions, @Nullable BatchReader record) {
        conflict =
                "key number %d is ambiguous: topic %s has a key%s that differs from it only in %s, or give its bytes with the key format base64"
                        .formatted(
                                positions.getFirst() + 1,
                                topic,
                                record == null ? "" : " at offset " + record.offset(),
                                difference);
        return List.of();
    }

    /** The same for a record of a schedule, by the key that it would be delivered with. */
    List<Integer> matchScheduled(BatchReader record) {
        return match(ScheduledRecord.deliveredKey(record), record);
    }

    /** Rejects the erasure if {@link #match} has seen a key that may or may not be one of them. */
    void requireNoConflict() {
        if (conflict != null) {
            throw ErasedLogs.failure(ErrorCode.INVALID_REQUEST, conflict);
        }
    }

    /** The positions of the integers that are omitted in a form which is also another key. */
    BitSet ambiguous() {
        return ambiguous;
    }

    /** It exceeds the limit of an erasure if some were not kept. */
    KeyDigests all() {
        return digests(stored.keySet());
    }

    /** Those that {@link #match} has added. */
    KeyDigests learned() {
        return digests(learned);
    }

    private static KeyDigests digests(Set<ByteBuffer> forms) {
        return KeyDigests.of(
                forms.stream()
                        .map(form -> {
                            byte[] bytes = new byte[form.remaining()];
                            form.get(form.position(), bytes);
                            return bytes;
                        })
                        .toList());
    }
}
