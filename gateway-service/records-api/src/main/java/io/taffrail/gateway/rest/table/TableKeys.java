package io.taffrail.gateway.rest.table;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.gateway.rest.write.ProduceRequest;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.StoredKeys.StoredKey;
import io.taffrail.gateway.table.KeyLookup;
import io.taffrail.gateway.table.TableKey;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.TableRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The key in a table's path.
 *
 * @param text the key as written in the path
 * @param plain its bytes, as matched against a token's scope
 * @param stored the keys in the log that it may refer to
 */
record TableKeys(String text, byte[] plain, TableKey stored) {

    /** Parses the key according to {@code key_format}. */
    static TableKeys of(HttpCall call, String topic, String text, KnownSchemas schemas) {
        DataFormat format = call.dataFormat("key_format");
        if (format == DataFormat.BASE64) {
            return exactly(text, base64(text));
        }
        if (format.isNumber()) {
            return exactly(text, ProduceRequest.numericKey(text, format));
        }
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        List<byte[]> forms = encoded(topic, plain, schemas);
        forms.add(plain);
        return new TableKeys(
                text,
                plain,
                format == DataFormat.STRING
                        ? TableKey.of(forms)
                        : TableKey.ofTextOrNumber(text, forms));
    }

    private static TableKeys exactly(String text, byte[] bytes) {
        return new TableKeys(text, bytes, TableKey.of(List.of(bytes)));
    }

    private static byte[] base64(String text) {
        byte[] bytes = LenientBase64.decode(text);
        if (bytes == null) {
            throw new ProblemException(
                    Problem.badRequest(
                            "key "
                                    + text
                                    + " in the path is not base64, which key_format=base64 requires: use A-Z a-z 0-9 - _"));
        }
        return bytes;
    }

    /** The key as encoded by each of the topic's key schemas. A new record uses the first. */
    private static List<byte[]> encoded(String topic, byte[] plain, KnownSchemas schemas) {
        return orProblem(KeyVersions.of(schemas, topic)).forms(plain);
    }

    /** Looks up the records of the key that the path refers to. Blocks. */
    CallResult<KeyLookup> find(TableReader reader, List<TopicPartition> partitions) {
        return reader.find(partitions, stored).join();
    }

    /** The key's other encodings and partitions, besides those of its latest record. Blocks. */
    Stream<StoredKey> others(TableReader reader, UUID topicId, KeyLookup found) {
        TableRecord latest = found.latest();
        byte[] key = latest == null ? stored.forms().getFirst() : latest.candidate();
        return Stream.concat(
                found.records().stream().skip(1).map(TableRecord::storedKey),
                orProblem(reader.superseded(topicId, found, key)).stream());
    }

    Problem notFound(String topic) {
        return Problem.notFound(
                "topic "
                        + topic
                        + " has no record with key "
                        + text
                        + ", or its latest record is a tombstone"
                        + (KeyBytes.numbers(text).stream().anyMatch(KeyBytes::isText)
                                ? ". As an int or long, this key is found only with key_format=int"
                                        + " or key_format=long"
                                : ""));
    }
}
