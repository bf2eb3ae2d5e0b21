package io.taffrail.connect.registry;

import io.taffrail.schema.Affinity;
import io.taffrail.schema.SchemaIdPrefix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Schema;
import tools.jackson.databind.json.JsonMapper;

/** Writes a source's keys or values as Avro, under the subject of their topic. */
public final class AvroRecords {

    /** Some transforms create a schema for each record. */
    private static final int KNOWN_MAX = 1_000;

    private record Use(String topic, Schema schema) {}

    private record Registered(int id, AvroLayout.Writer writer) {}

    private final RegistryLink registry;
    private final boolean isKey;
    private final Map<Use, Registered> known = new HashMap<>();

    public AvroRecords(RegistryLink registry, boolean isKey) {
        this.registry = registry;
        this.isKey = isKey;
    }

    public byte[] encode(String topic, Schema schema, Object value) {
        if (known.size() > KNOWN_MAX) {
            known.clear();
        }
        Registered registered = known.computeIfAbsent(new Use(topic, schema), this::register);
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new byte[SchemaIdPrefix.SIZE_BYTES]);
        try {
            registered.writer().write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] record = bytes.toByteArray();
        SchemaIdPrefix.put(record, registered.id());
        return record;
    }

    private Registered register(Use use) {
        AvroLayout.Part root = new AvroLayout(!isKey).root(use.schema());
        return new Registered(
                registry.register(
                        Affinity.subject(use.topic(), isKey),
                        JsonMapper.shared().writeValueAsString(root.schema())),
                root.writer());
    }
}
