package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.RecordBody.DataType;
import io.taffrail.gateway.admin.RecordBody.Malformed;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.rest.write.RequestSchemas;
import io.taffrail.gateway.rest.write.RequestSchemas.Chosen;
import io.taffrail.gateway.rest.write.RequestSchemas.Named;
import io.taffrail.schema.SchemaType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the schema of a key or value in a v3 produce request. It is specified by {@code
 * schema_id}, {@code schema_version} or {@code schema}, and defaults to the subject's latest
 * version.
 */
final class RecordSchemaResolver {

    /** The schema types by their names in this API. */
    static final Map<String, SchemaType> TYPES =
            Map.of(
                    "AVRO", SchemaType.AVRO,
                    "JSONSCHEMA", SchemaType.JSON,
                    "PROTOBUF", SchemaType.PROTOBUF);

    private RecordSchemaResolver() {}

    /**
     * @param field the key or the value
     * @param type one of {@link #TYPES}, or null to use the schema's type
     */
    static DataType find(JsonObject field, @Nullable String type, RequestSchemas schemas)
            throws Malformed {
        String subject = null;
        String strategy = null;
        Integer id = null;
        Integer version = null;
        String text = null;
        JsonObject fields = field.object();
        while (fields.next()) {
            if (!fields.isNull()) {
                switch (fields.name()) {
                    case "subject" -> subject = fields.text();
                    case "subject_name_strategy" -> strategy = fields.text();
                    case "schema_id" -> id = number(fields);
                    case "schema_version" -> version = number(fields);
                    case "schema" -> text = fields.text();
                    default -> {}
                }
            }
        }
        var named =
                new Named(
                        type == null ? null : TYPES.get(type),
                        subject,
                        strategy,
                        id,
                        version,
                        text);
        Chosen chosen;
        try {
            chosen = schemas.choose(field.name().equals("key"), named);
        } catch (ProblemException e) {
            throw new Malformed(e.problem());
        }
        if (chosen == null) {
            throw Malformed.payload(
                    "The "
                            + field.name()
                            + (type == null ? " has no type" : " specifies no schema")
                            + ", and its subject has no schema. Add schema or schema_id, or use"
                            + " type BINARY, JSON or STRING.");
        }
        return new DataType(RequestSchemas.nameOf(chosen.type()), chosen);
    }

    private static int number(JsonObject field) throws Malformed {
        Long number = field.isString() ? null : field.integer();
        if (number == null || number < 0 || number > Integer.MAX_VALUE) {
            throw new Malformed(
                    "Invalid "
                            + field.name()
                            + " "
                            + field.text()
                            + ". Use a non-negative integer.");
        }
        return number.intValue();
    }

    /** Returns a format without a schema, and rejects any schema fields. */
    static DataType schemaless(JsonObject field, String type) throws Malformed {
        JsonObject fields = field.object();
        while (fields.next()) {
            boolean isSchemaField =
                    fields.name().startsWith("schema") || fields.name().startsWith("subject");
            if (isSchemaField && !fields.isNull()) {
                throw Malformed.payload(
                        "The field "
                                + fields.name()
                                + " of the "
                                + field.name()
                                + " has no effect with type "
                                + type
                                + ". Remove it, or use type AVRO, JSONSCHEMA or PROTOBUF.");
            }
        }
        return new DataType(type, null);
    }
}
