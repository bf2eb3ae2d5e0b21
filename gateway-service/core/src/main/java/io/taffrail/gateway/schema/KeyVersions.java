package io.taffrail.gateway.schema;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.KeySchemas;
import io.taffrail.schema.format.KeySchemas.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a topic's key schema. Each version encodes the same key differently, and a table
 * must treat these encodings as one key. Immutable.
 */
public final class KeyVersions {

    /** For keys without a schema. */
    public static final KeyVersions NONE = new KeyVersions(KnownSchemas.NONE, "", List.of());

    private final KnownSchemas schemas;
    private final String topic;
    private final List<Integer> ids;
    private final KeySchemas versions;
    private final boolean hasSeveralEncodings;

    private KeyVersions(KnownSchemas schemas, String topic, List<KnownSchema> known) {
        this.schemas = schemas;
        this.topic = topic;
        this.ids = known.stream().map(KnownSchema::id).toList();
        this.versions = new KeySchemas(known.stream().map(KeyVersions::version).toList());
        this.hasSeveralEncodings =
                ids.size() > 1
                        || ids.size() == 1
                                && schemas.hasDeletedVersions(TopicSubjects.of(topic).key());
    }

    public static CallResult<KeyVersions> of(KnownSchemas schemas, String topic) {
        return schemas.versions(TopicSubjects.of(topic).key())
                .map(all ->
                        all.isEmpty()
                                ? NONE
                                : new KeyVersions(schemas, topic, List.copyOf(all.values())));
    }

    /** The schema ids, oldest first. */
    public List<Integer> ids() {
        return ids;
    }

    /** Whether the schema alone does not determine the bytes of a stored key. */
    public boolean hasSeveralEncodings() {
        return hasSeveralEncodings;
    }

    /**
     * The key as the latest version encodes it, or the stored key if that version cannot.
     *
     * @param record the record, whose headers may name the key's schema
     */
    public ByteBuffer identity(ByteBuffer key, @Nullable BatchReader record) {
        if (ids.isEmpty()) {
            return key;
        }
        return identityWith(headerOf(record), key);
    }

    private static @Nullable SchemaHeader headerOf(@Nullable BatchReader record) {
        return record == null
                ? null
                : SchemaHeader.parse(LastHeader.of(record, SchemaHeader.nameBytes(true)));
    }

    /** Whether the {@link #identity} has every value of the key. Otherwise other keys share it. */
    public boolean isIdentityComplete(ByteBuffer key, @Nullable BatchReader record) {
        var decoder = DataDecoder.ofKeys(schemas, topic);
        if (ids.isEmpty()) {
            return true;
        }
        if (decoder.findWith(headerOf(record), key, false)) {
            return versions.keepsValues(version(decoder.schema()), decoder.prefixed(key));
        }
        byte[] encoded = ofText(key);
        return encoded == null || !versions.rounds(bytesOf(key), encoded);
    }

    /** The identity of a key with a parsed header. Requires at least one version. */
    public ByteBuffer identityWith(@Nullable SchemaHeader header, ByteBuffer key) {
        if (header == null
                && SchemaIdPrefix.of(key, key.position(), key.limit()) == ids.getLast()) {
            return key;
        }
        var decoder = DataDecoder.ofKeys(schemas, topic);
        byte[] latest =
                decoder.findWith(header, key, false)
                        ? versions.toLatest(version(decoder.schema()), decoder.prefixed(key))
                        : ofText(key);
        return latest == null ? key : ByteBuffer.wrap(latest);
    }

    /** Encodes a key that was stored before the topic had a key schema. */
    private byte @Nullable [] ofText(ByteBuffer key) {
        return versions.versions().getLast().encode(bytesOf(key), Notation.UNSTATED);
    }

    private static byte[] bytesOf(ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return bytes;
    }

    private static Version version(KnownSchema known) {
        return new Version(known.id(), known.schema());
    }

    /** The likely stored encodings of the key. The caller must verify them. */
    public Stream<byte[]> guesses(byte[] key) {
        return Stream.concat(Stream.of(key), versions.guesses(key));
    }

    /** Whether one of the key's {@link #forms} has rounded it to another key. */
    public boolean rounds(byte[] given, byte[] form) {
        return versions.rounds(given, form);
    }

    /** The encodings that a key in a path may have, starting with the one for a new record. */
    public List<byte[]> forms(byte[] given) {
        return forms(given, Notation.UNSTATED);
    }

    public List<byte[]> forms(byte[] given, Notation notation) {
        return ids.isEmpty() ? new ArrayList<>() : versions.forms(given, notation);
    }
}
