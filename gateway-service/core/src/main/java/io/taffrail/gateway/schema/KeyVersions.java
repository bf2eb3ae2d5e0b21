package io.taffrail.gateway.schema;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a topic's key schema. Each version stores the same key as different bytes, and a
 * table must treat them as one key. Immutable; any thread.
 */
public final class KeyVersions {

    /** For keys without a schema. */
    public static final KeyVersions NONE = new KeyVersions(KnownSchemas.NONE, "", List.of());

    private final KnownSchemas schemas;
    private final String topic;
    private final List<Integer> ids;
    private final List<DataEncoder> encoders;

    private KeyVersions(KnownSchemas schemas, String topic, List<KnownSchema> versions) {
        this.schemas = schemas;
        this.topic = topic;
        this.ids = versions.stream().map(KnownSchema::id).toList();
        this.encoders = versions.stream().map(each -> new DataEncoder(schemas, each)).toList();
    }

    public static Answer<KeyVersions> of(KnownSchemas schemas, String topic) {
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

    /**
     * The key as the latest version encodes it, or the stored key if that version cannot.
     *
     * @param record whose headers may name the key's schema
     */
    public ByteBuffer identity(ByteBuffer key, @Nullable BatchReader record) {
        if (ids.isEmpty()) {
            return key;
        }
        boolean hasHeader =
                record != null && LastHeader.of(record, SchemaHeader.nameBytes(true)) != null;
        if (!hasHeader && RecordId.of(key, key.position(), key.limit()) == ids.getLast()) {
            return key;
        }
        try {
            var decoder = DataDecoder.ofKeys(schemas, topic);
            if (decoder.find(key, record, false)) {
                return ByteBuffer.wrap(
                        encoders.getLast()
                                .encode(decoder.decode(key, Unions.PLAIN), Notation.JSON));
            }
            // It was stored before the topic had a key schema.
            byte[] text = new byte[key.remaining()];
            key.get(key.position(), text);
            return ByteBuffer.wrap(encoders.getLast().encode(text, Notation.UNSTATED));
        } catch (Misfit e) {
            return key;
        }
    }

    /**
     * The key with the oldest version that can represent it. Partitioning and compaction compare
     * bytes, so a new version must not change those of an existing key.
     */
    public byte[] encode(byte[] given, Notation notation) throws Misfit {
        byte[] latest = encoders.getLast().encode(given, notation);
        for (DataEncoder encoder : encoders.subList(0, encoders.size() - 1)) {
            byte[] older = encodeOrNull(encoder, given, notation);
            if (older != null && isSame(older, latest)) {
                return older;
            }
        }
        return latest;
    }

    /** The encodings that a key in a path may have, starting with that of {@link #encode}. */
    public List<byte[]> forms(byte[] given) {
        List<byte[]> forms = new ArrayList<>();
        for (DataEncoder encoder : encoders) {
            byte[] form = encodeOrNull(encoder, given, Notation.UNSTATED);
            if (form != null) {
                forms.add(form);
            }
        }
        if (forms.size() > 1) {
            byte[] newest = forms.getLast();
            forms.sort(Comparator.comparing(form -> !isSame(form, newest)));
        }
        return forms;
    }

    private boolean isSame(byte[] older, byte[] latest) {
        return identity(ByteBuffer.wrap(older), null).equals(ByteBuffer.wrap(latest));
    }

    private static byte @Nullable [] encodeOrNull(
            DataEncoder encoder, byte[] given, Notation notation) {
        try {
            return encoder.encode(given, notation);
        } catch (Misfit e) {
            return null;
        }
    }
}
