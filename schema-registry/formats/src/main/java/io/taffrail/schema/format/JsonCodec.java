package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Records of a JSON Schema: the JSON itself, without white space, as serializers write it. */
final class JsonCodec implements RecordCodec {

    private final JsonValidator validator;

    JsonCodec(JsonValidator validator) {
        this.validator = validator;
    }

    @Override
    public byte[] encode(byte[] json, int from, int to, int reservedBytes) throws Misfit {
        JsonNode record;
        try {
            record = JsonTrees.MAPPER.readTree(json, from, to - from);
        } catch (JacksonException e) {
            throw JsonStreams.misfit(e);
        }
        if (record.isMissingNode()) {
            throw new Misfit("", "JSON that matches the schema", "missing");
        }
        List<String> faults = validator.faultsOf(record, to - from);
        if (!faults.isEmpty()) {
            throw new Misfit(JsonSchema.join(faults));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(reservedBytes + to - from);
        bytes.writeBytes(new byte[reservedBytes]);
        JsonTrees.minimize(json, from, to, bytes);
        return bytes.toByteArray();
    }

    /** Without a check: what is in a topic should be seen, whatever its schema has become. */
    @Override
    public byte[] decode(byte[] record, int from, int to, Unions unions) throws Misfit {
        JsonStreams.Output out = new JsonStreams.Output(to - from);
        try {
            JsonTrees.minimize(record, from, to, out);
        } catch (JacksonException e) {
            throw JsonStreams.misfit(e);
        }
        return out.toByteArray();
    }
}
