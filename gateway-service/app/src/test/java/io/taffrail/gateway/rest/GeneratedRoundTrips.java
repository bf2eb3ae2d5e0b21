package io.taffrail.gateway.rest;

import static io.taffrail.gateway.rest.SchemaProbe.base64;
import static io.taffrail.gateway.rest.SchemaProbe.field;
import static io.taffrail.gateway.rest.SchemaProbe.framed;
import static io.taffrail.gateway.rest.SchemaProbe.items;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.rest.GeneratedRecords.Sample;
import io.taffrail.gateway.ws.SocketProbe;
import io.taffrail.schema.SchemaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends generated records through every HTTP API. {@code -Dseed=} and {@code -Dschemas=} vary the
 * run. A test class nests it, to share its gateway.
 */
abstract class GeneratedRoundTrips {

    private static final int SAMPLES = 6;
    private static final String JSON = "application/json";

    private final MemoryGateway gateway;
    private final HttpProbe http;
    private final SchemaProbe probe;

    GeneratedRoundTrips(MemoryGateway gateway, HttpProbe http) {
        this.gateway = gateway;
        this.http = http;
        this.probe = new SchemaProbe(http);
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PROTOBUF"})
    void everyApiKeepsTheValuesOfTheFormatsOwnLibrary(SchemaType type) throws Exception {
        long first = Long.getLong("seed", 39);
        for (long seed = first; seed < first + Integer.getInteger("schemas", 20); seed++) {
            // Consecutive seeds would start with similar numbers.
            var random = new Random(new SplittableRandom(seed).nextLong());
            GeneratedRecords records =
                    type == SchemaType.AVRO
                            ? new GeneratedAvro(random)
                            : new GeneratedProtobuf(random);
            try {
                check("generated-" + type + "-" + seed, records);
            } catch (AssertionError | Exception e) {
                throw new AssertionError("-Dseed=" + seed + " fails with " + records.schema(), e);
            }
        }
    }

    private void check(String topic, GeneratedRecords records) throws Exception {
        gateway.cluster().addTopic(topic, 1);
        int id = gateway.addSchema(topic + "-value", records.type(), records.schema());
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            samples.add(records.next());
        }
        probe.produce(
                topic,
                samples.stream()
                        .map(each -> "{\"value\":" + base64(framed(id, each.stored())) + "}")
                        .toList());

        String path = "/topics/" + topic;
        String v2 =
                "application/vnd.kafka."
                        + records.type().name().toLowerCase(Locale.ROOT)
                        + ".v2+json";
        List<String> own = probe.records(path + "/records");
        List<String> consumed =
                values(
                        items(
                                http.get(
                                                path
                                                        + "/partitions/0/records?offset=0&count="
                                                        + SAMPLES,
                                                "Accept",
                                                v2)
                                        .body()));
        for (int i = 0; i < SAMPLES; i++) {
            // Both sides go through the library's parser, which drops the sign of -0.0.
            assertThat(records.value(records.parse(consumed.get(i))))
                    .isEqualTo(records.value(records.parse(samples.get(i).json())));
        }

        List<String> apis = new ArrayList<>(List.of("the library's bytes"));
        apis.addAll(postToOwnRoutes(topic, own));
        for (List<String> values : List.of(samples.stream().map(Sample::json).toList(), consumed)) {
            probe.post(
                    path,
                    v2,
                    "{\"value_schema_id\":"
                            + id
                            + ",\"records\":["
                            + join(values, "{\"value\":%s}", ",")
                            + "]}");
            probe.post(
                    "/v3/clusters/memory-cluster-id" + path + "/records",
                    JSON,
                    join(values, "{\"value\":{\"data\":%s}}", "\n"));
            apis.addAll(List.of("REST v2", "REST v3"));
        }

        List<byte[]> stored = probe.stored(topic, "value");
        assertThat(stored).hasSize(apis.size() * SAMPLES);
        for (int i = 0; i < stored.size(); i++) {
            byte[] value = stored.get(i);
            assertThat(value).startsWith(framed(id));
            assertThat(records.value(Arrays.copyOfRange(value, 5, value.length)))
                    .as("%s, read as %s", apis.get(i / SAMPLES), own.get(i % SAMPLES))
                    .isEqualTo(records.value(samples.get(i % SAMPLES).stored()));
        }
    }

    /** Posts the records again as they were read, and returns the names of the APIs. */
    private List<String> postToOwnRoutes(String topic, List<String> read) throws Exception {
        String path = "/topics/" + topic;
        try (var reader = SocketProbe.open(gateway, path + "/ws?from=earliest");
                var writer = SocketProbe.open(gateway, path + "/produce")) {
            for (int i = 0; i < SAMPLES; i++) {
                writer.say(field(reader.hear(), "value"));
                assertThat(writer.hear()).contains("\"offset\":");
            }
        }
        for (String value : values(read)) {
            probe.post(path + "/records", JSON, value);
        }
        probe.post(path + "/records", "application/x-ndjson", join(values(read), "%s\n", ""));
        probe.produce(topic, read);
        return List.of("WebSocket", "one record", "NDJSON", "envelopes");
    }

    private static List<String> values(List<String> records) {
        return records.stream().map(each -> field(each, "value")).toList();
    }

    private static String join(List<String> values, String format, String separator) {
        return values.stream()
                .map(each -> format.replace("%s", each))
                .collect(Collectors.joining(separator));
    }
}
