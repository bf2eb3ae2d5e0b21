package io.taffrail.gateway.rest;

import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.gateway.table.KeyLookup;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.schema.format.Misfit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The key in a table's path.
 *
 * @param text as it is in the path
 * @param plain its bytes, as the scope of a token names it
 * @param forms the bytes that this key may have in the log, of which a new record gets the first
 * @param numbers other keys, a long and an int, that the path means if this key has no record
 */
record TableKeys(String text, byte[] plain, List<byte[]> forms, List<byte[]> numbers) {

    /** Reads the key in its {@code key_format}. */
    static TableKeys of(HttpCall call, String topic, String text, KnownSchemas schemas) {
        DataFormat format = SubscribeQuery.format(call, "key_format");
        if (format == DataFormat.BASE64) {
            return exactly(text, base64(text));
        }
        if (format.isNumber()) {
            return exactly(text, ProduceRequest.numericKey(text, format));
        }
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        List<byte[]> forms = encoded(topic, plain, schemas);
        forms.add(plain);
        // The int 825373492 has the bytes of the text key 1234.
        List<byte[]> numbers =
                KeyBytes.numbers(text).stream()
                        .filter(bytes -> format != DataFormat.STRING && !KeyBytes.isText(bytes))
                        .toList();
        return new TableKeys(text, plain, forms, numbers);
    }

    private static TableKeys exactly(String text, byte[] bytes) {
        return new TableKeys(text, bytes, List.of(bytes), List.of());
    }

    private static byte[] base64(String text) {
        byte[] bytes = LenientBase64.decode(text);
        if (bytes == null) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the key "
                                    + text
                                    + " in the path is not base64, as key_format=base64 says: use"
                                    + " A-Z a-z 0-9 - _"));
        }
        return bytes;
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

    /** Whether only the table can tell its bytes: text or number, or which version of a schema. */
    boolean isAmbiguous() {
        return forms.size() == 1 ? !numbers.isEmpty() : forms.size() > 2;
    }

    /** The records of the one key that the path means. */
    Answer<KeyLookup> find(
            TableReader reader,
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> atLeast) {
        List<byte[]> all = Stream.concat(forms.stream(), numbers.stream()).toList();
        return reader.find(partitions, all, atLeast)
                .map(found -> {
                    KeyLookup chosen = found.only(forms);
                    for (byte[] number : numbers) {
                        chosen = chosen.latest() == null ? found.only(List.of(number)) : chosen;
                    }
                    return chosen;
                });
    }

    Problem absence(String topic) {
        return Problem.notFound(
                "topic "
                        + topic
                        + " has no record with the key "
                        + text
                        + ", or the last one is a tombstone"
                        + (KeyBytes.numbers(text).stream().anyMatch(KeyBytes::isText)
                                ? ". As an int or long, this key is found only with key_format=int"
                                        + " or key_format=long"
                                : ""));
    }
}
