package io.taffrail.schema.format;

import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a key schema. Partitioning and compaction compare bytes, which include the schema
 * id, so a new version must not change the bytes of an existing key. Immutable.
 *
 * @param versions oldest first, and not empty
 */
public record KeySchemas(List<Version> versions) {

    /** A schema and its id. */
    public record Version(int id, ParsedSchema schema) {

        /** The key with the id as its prefix, or null if it does not match. */
        public byte @Nullable [] encode(byte[] given, Notation notation) {
            try {
                byte[] key = new GivenData(schema).encode(given, notation, RecordId.SIZE_BYTES);
                RecordId.put(key, id);
                return key;
            } catch (Misfit e) {
                return null;
            }
        }

        private byte @Nullable [] decode(byte[] key) {
            try {
                return schema.codec().decode(key, RecordId.SIZE_BYTES, key.length, Unions.PLAIN);
            } catch (Misfit e) {
                return null;
            }
        }

        private byte[] relabel(byte[] key) {
            byte[] copy = key.clone();
            RecordId.put(copy, id);
            return copy;
        }
    }

    /**
     * A key that was stored with that schema, as the latest version encodes it; null if it cannot.
     */
    public byte @Nullable [] toLatest(Version writer, byte[] key) {
        Version latest = versions.getLast();
        byte[] json = writer.decode(key);
        byte[] converted = json == null ? null : latest.encode(json, Notation.JSON);
        if (json == null || converted != null || !mayRename(writer.schema(), latest.schema())) {
            return converted;
        }
        // Renaming a field changes the JSON, but not the bytes.
        byte[] same = latest.relabel(key);
        byte[] renamed = latest.decode(same);
        return renamed != null && Arrays.equals(latest.encode(renamed, Notation.JSON), same)
                ? same
                : null;
    }

    /** Protobuf identifies fields by number, and Avro by name unless it has aliases. */
    private static boolean mayRename(ParsedSchema writer, ParsedSchema latest) {
        return writer.type() == latest.type()
                && (latest.type() == SchemaType.PROTOBUF || latest.text().contains("\"aliases\""));
    }

    /**
     * The key with the oldest version that can represent it.
     *
     * @param latest the given key as the latest version encodes it
     */
    public byte[] oldest(byte[] given, Notation notation, byte[] latest) {
        for (Version version : versions.subList(0, versions.size() - 1)) {
            for (byte[] older :
                    Arrays.asList(version.relabel(latest), version.encode(given, notation))) {
                if (older != null && Arrays.equals(toLatest(version, older), latest)) {
                    return older;
                }
            }
        }
        return latest;
    }

    /** The encodings that a key may have, starting with the one for a new record. */
    public List<byte[]> forms(byte[] given) {
        List<byte[]> forms = new ArrayList<>();
        for (Version version : versions.reversed()) {
            byte[] form = version.encode(given, Notation.UNSTATED);
            if (form != null) {
                forms.add(form);
            }
        }
        byte[] latest = versions.getLast().encode(given, Notation.UNSTATED);
        if (latest != null) {
            byte[] oldest = oldest(given, Notation.UNSTATED, latest);
            forms.removeIf(form -> Arrays.equals(form, oldest));
            forms.addFirst(oldest);
        }
        return forms;
    }
}
