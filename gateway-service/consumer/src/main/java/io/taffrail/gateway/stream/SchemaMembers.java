package io.taffrail.gateway.stream;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.schema.RecordId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What stands behind a record's headers when its key, or its value, has a schema: {@code
 * "value_schema_id":3}, and with the stored bytes also {@code "value_json":{..}}. For one thread.
 */
final class SchemaMembers {

    private static final byte[] BASE64 = "{\"base64\":\"".getBytes(StandardCharsets.US_ASCII);

    private final String name;
    private final byte[] idMember;
    private final byte[] jsonMember;
    private final DataDecoder decoder;
    private int schemaId = RecordId.NONE;
    private byte @Nullable [] json;

    /** Whether the decoded JSON would be taken for stored bytes when it is posted again. */
    private boolean isLikeBytes;

    /**
     * @param name key or value
     */
    SchemaMembers(String name, DataDecoder decoder) {
        this.name = name;
        this.idMember = member("_schema_id");
        this.jsonMember = member("_json");
        this.decoder = decoder;
    }

    private byte[] member(String end) {
        return (",\"" + name + end + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    String name() {
        return name;
    }

    DataDecoder decoder() {
        return decoder;
    }

    /** The record's data was read by the decoder's last schema. */
    private void read() {
        schemaId = decoder.schemaId();
    }

    /** The same for JSON that stands in place of the data. */
    void readAs(byte[] itsJson) {
        read();
        isLikeBytes =
                itsJson.length > BASE64.length
                        && Arrays.equals(itsJson, 0, BASE64.length, BASE64, 0, BASE64.length);
    }

    /** The same, and the JSON does not stand where the data does. */
    void readBeside(byte[] itsJson) {
        read();
        json = itsJson;
    }

    /** Writes what there is of this record, and forgets it. */
    void append(JsonBytes out) {
        if (schemaId != RecordId.NONE) {
            out.raw(idMember).number(schemaId);
            schemaId = RecordId.NONE;
        }
        if (isLikeBytes) {
            out.raw(member("_format")).string("json");
            isLikeBytes = false;
        }
        if (json != null) {
            out.raw(jsonMember).raw(json);
            json = null;
        }
    }
}
