package io.taffrail.gateway.rest;

import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.schema.format.Misfit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The key in a table's path.
 *
 * @param text as it stands there
 * @param plain its bytes, as the rules of tokens name it
 * @param forms the bytes that it may have in the log, of which a new record gets the first
 */
record TableKeys(String text, byte[] plain, List<byte[]> forms) {

    /** Text, or with {@code key_format=base64} any bytes. */
    static TableKeys of(HttpCall call, String topic, String text, KnownSchemas schemas) {
        if (!"base64".equals(call.query("key_format"))) {
            byte[] plain = text.getBytes(StandardCharsets.UTF_8);
            List<byte[]> forms = encoded(topic, plain, schemas);
            forms.addAll(KeyBytes.of(text));
            return new TableKeys(text, plain, forms);
        }
        byte[] bytes = LenientBase64.decode(text);
        if (bytes == null) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the key "
                                    + text
                                    + " in the path is not base64, as key_format=base64 says: use"
                                    + " A-Z a-z 0-9 - _"));
        }
        return new TableKeys(text, bytes, List.of(bytes));
    }

    /** The key as each schema of the topic's keys writes it, the newest first. */
    private static List<byte[]> encoded(String topic, byte[] plain, KnownSchemas schemas) {
        var versions = ReadEndpoint.orProblem(schemas.versions(TopicSubjects.of(topic).key()));
        List<byte[]> forms = new ArrayList<>();
        for (KnownSchema schema : versions.values()) {
            try {
                forms.addFirst(new DataEncoder(schemas, schema).encode(plain));
            } catch (Misfit e) {
                // No record with this key has that schema.
            }
        }
        return forms;
    }

    byte[] first() {
        return forms.getFirst();
    }
}
