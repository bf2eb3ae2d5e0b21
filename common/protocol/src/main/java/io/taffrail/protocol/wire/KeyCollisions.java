package io.taffrail.protocol.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request ahead of Kafka's reader, and rejects it if its {@link KeyedLists} cost too much.
 */
public final class KeyCollisions {

    private final ApiKeys api;
    private final Map<String, List<String>> keys;
    private final ByteBuffer bytes;
    private final BoundedAccessor in;
    private final ProbeBudget budget = new ProbeBudget();
    private @Nullable String rejection;

    private KeyCollisions(ApiKeys api, ByteBuffer bytes, int elementsMax) {
        this.api = api;
        this.keys = KeyedLists.of(api);
        this.bytes = bytes;
        this.in = new BoundedAccessor(bytes, elementsMax);
    }

    /**
     * @param body the request without its header, which is consumed
     * @throws IllegalArgumentException with the list and the remedy
     */
    public static void check(ApiKeys api, short version, ByteBuffer body, int elementsMax) {
        if (KeyedLists.of(api).isEmpty()) {
            return;
        }
        var scan = new KeyCollisions(api, body, elementsMax);
        try {
            scan.readFields(fieldsOf(api, version), new HashMap<>());
        } catch (RuntimeException malformed) {
            // Kafka's reader stops at the same place, and reports it.
        }
        if (scan.rejection != null) {
            throw new IllegalArgumentException(scan.rejection);
        }
    }

    /**
     * Versions that Kafka has removed have the same lists. Those of Produce lack the first field.
     */
    private static BoundField[] fieldsOf(ApiKeys api, short version) {
        short oldest = api.messageType.lowestSupportedVersion();
        BoundField[] fields = api.messageType.requestSchemas()[Math.max(version, oldest)].fields();
        return api == ApiKeys.PRODUCE && version < oldest
                ? Arrays.copyOfRange(fields, 1, fields.length)
                : fields;
    }

    private void readFields(BoundField[] fields, Map<String, @Nullable Object> values) {
        for (BoundField field : fields) {
            read(field.def.name, field.def.type, values);
        }
    }

    private void read(String name, Type type, Map<String, @Nullable Object> values) {
        if (type instanceof TaggedFields) {
            skipTaggedFields();
        } else if (type.isArray()) {
            readList(name, type);
        } else if (type instanceof Schema schema && !type.isNullable()) {
            readFields(schema.fields(), values);
        } else {
            values.put(name, type.read(bytes));
        }
    }

    private void skipTaggedFields() {
        for (int count = in.readUnsignedVarint(); count > 0; count--) {
            in.readUnsignedVarint();
            in.readByteBuffer(in.readUnsignedVarint());
        }
    }

    private void readList(String name, Type type) {
        int length = type instanceof CompactArrayOf ? in.readUnsignedVarint() - 1 : in.readInt();
        if (length > in.remaining()) {
            throw new IllegalArgumentException("the list is longer than the request");
        }
        Type element = type.arrayElementType().orElseThrow();
        List<String> key = keys.get(name);
        if (key != null && length > ProbeBudget.EQUAL_HASHES_MAX) {
            readKeyed(name, element, key, length);
            return;
        }
        Map<String, @Nullable Object> ignored = new HashMap<>();
        for (int i = 0; i < length; i++) {
            read("", element, ignored);
        }
    }

    private void readKeyed(String name, Type element, List<String> key, int length) {
        Map<String, @Nullable Object> values = new HashMap<>();
        Set<String> seen = new HashSet<>();
        int[] hashes = new int[length];
        int count = 0;
        try {
            for (int i = 0; i < length; i++) {
                read("", element, values);
                List<@Nullable Object> fields = keyOf(key, values, length);
                // Text is comparable, so equal hash codes do not slow this set down.
                if (seen.add(fields.toString()) || !KeyedLists.dropsRepetitions(api)) {
                    hashes[count++] = hash(fields);
                }
            }
        } finally {
            // The elements before a malformed one are added too.
            if (rejection == null && !budget.trySpend(hashes, count, count - seen.size())) {
                rejection =
                        "too many of the %d elements of %s have equal keys or close hash codes: list each once, or at most %d in one request"
                                .formatted(length, name, KeyedLists.UNCHECKED_ELEMENTS_MAX);
            }
        }
    }

    private List<@Nullable Object> keyOf(
            List<String> key, Map<String, @Nullable Object> values, int length) {
        List<@Nullable Object> fields = new ArrayList<>();
        if (key.equals(KeyedLists.NAME_OR_ID)) {
            Uuid id = values.get("topic_id") instanceof Uuid given ? given : Uuid.ZERO_UUID;
            boolean ignoresName = api == ApiKeys.METADATA && !id.equals(Uuid.ZERO_UUID);
            fields.add(
                    KeyedLists.nameInResponse(
                            ignoresName ? null : (String) values.get("name"), id, length));
        } else {
            key.forEach(field -> fields.add(values.get(field)));
        }
        return fields;
    }

    /** As the generated classes compute it. */
    private static int hash(List<@Nullable Object> fields) {
        int hash = 0;
        for (Object field : fields) {
            hash = 31 * hash + Objects.hashCode(field);
        }
        return hash;
    }
}
