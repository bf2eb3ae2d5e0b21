package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.RequestSchemas;
import io.taffrail.gateway.rest.write.RequestSchemas.Chosen;
import io.taffrail.gateway.rest.write.RequestSchemas.Named;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.SchemaViolation;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of one REST proxy v2 request, which apply to all its records.
 *
 * @param keys null if keys have no schema
 * @param values null if values have no schema
 */
record ProxySchemas(@Nullable Chosen keys, @Nullable Chosen values) {

    static final ProxySchemas NONE = new ProxySchemas(null, null);

    private static final int NO_KEY_SCHEMA = 42201;
    private static final int NO_VALUE_SCHEMA = 42202;
    private static final int SCHEMA_VIOLATION = 42203;

    /**
     * Reads {@code key_schema}, {@code key_schema_id} and their counterparts for values from a JSON
     * object.
     */
    static ProxySchemas of(byte[] body, DataFormat format, RequestSchemas schemas) {
        SchemaType type =
                switch (format) {
                    case JSONSCHEMA -> SchemaType.JSON;
                    case PROTOBUF -> SchemaType.PROTOBUF;
                    default -> SchemaType.AVRO;
                };
        Integer keyId = null;
        Integer valueId = null;
        String key = null;
        String value = null;
        var fields = new JsonObject(body, 0, body.length);
        while (fields.next()) {
            if (!fields.isNull()) {
                switch (fields.name()) {
                    case "key_schema_id" -> keyId = id(fields);
                    case "value_schema_id" -> valueId = id(fields);
                    case "key_schema" -> key = fields.text();
                    case "value_schema" -> value = fields.text();
                    default -> {}
                }
            }
        }
        return new ProxySchemas(
                schemas.choose(true, new Named(type, null, null, keyId, null, key)),
                schemas.choose(false, new Named(type, null, null, valueId, null, value)));
    }

    private static int id(JsonObject field) {
        Long id = field.integer();
        if (id == null || id < 0 || id > Integer.MAX_VALUE) {
            throw new ProblemException(
                    Problem.unprocessable(
                            "\"" + field.name() + "\" is " + field.text() + ": use an integer"));
        }
        return id.intValue();
    }

    /**
     * @param record a record whose key and value are JSON
     * @param index its zero-based index in the request
     */
    NewRecord encode(NewRecord record, int index) {
        NewRecord keyed = encode(record, true, keys, index);
        return encode(keyed, false, values, index);
    }

    private static NewRecord encode(
            NewRecord record, boolean isKey, @Nullable Chosen schema, int index) {
        byte[] json = isKey ? record.key() : record.value();
        if (json == null) {
            return record;
        }
        String what = isKey ? "key" : "value";
        if (schema == null) {
            throw rejected(
                    isKey ? NO_KEY_SCHEMA : NO_VALUE_SCHEMA,
                    "record "
                            + index
                            + " has a "
                            + what
                            + ", but the request specifies no schema for it: add "
                            + what
                            + "_schema or "
                            + what
                            + "_schema_id");
        }
        try {
            return record.withPrefixed(isKey, schema.encoder().ofJson(json), schema.encoder());
        } catch (SchemaViolation e) {
            String detail = "record " + index + ": the " + what + " " + e.getMessage();
            throw e.isTooLarge()
                    ? new ProblemException(Problem.tooLarge(detail))
                    : rejected(SCHEMA_VIOLATION, detail);
        }
    }

    private static ProblemException rejected(int code, String detail) {
        return new ProblemException(
                new Problem(
                        422,
                        code,
                        "schema-misfit",
                        "Record does not match the schema",
                        detail,
                        false));
    }
}
