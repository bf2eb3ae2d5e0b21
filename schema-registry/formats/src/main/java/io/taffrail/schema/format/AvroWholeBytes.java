package io.taffrail.schema.format;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/**
 * A top-level bytes schema. Confluent's serializer writes such a record without Avro's length
 * prefix.
 */
final class AvroWholeBytes extends AvroType {

    private final AvroType type;

    /**
     * @param type the bytes type, which includes the length prefix
     */
    AvroWholeBytes(AvroType type) {
        this.type = type;
    }

    @Override
    void write(JsonParser json, AvroOutput out) throws ValueMismatch {
        int start = out.size();
        type.write(json, out);
        byte[] written = out.removeFrom(start);
        AvroInput length = new AvroInput(written, 0, written.length);
        length.readLong();
        out.write(written, length.position(), written.length - length.position());
    }

    @Override
    void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
        type.read(in.withLength(), json);
    }

    @Override
    int matchScore(JsonParser json) {
        return type.matchScore(json);
    }

    @Override
    String expected() {
        return type.expected();
    }
}
