package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Reads and writes records without changing the spelling of their JSON. */
record SchemaProbe(HttpProbe http) {

    static byte[] framed(int id, byte... payload) {
        return ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    static String base64(byte[] bytes) {
        return "{\"base64\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"}";
    }

    static String field(String object, String name) {
        byte[] bytes = object.getBytes(UTF_8);
        var fields = new JsonObject(bytes, 0, bytes.length);
        while (fields.next()) {
            if (fields.name().equals(name)) {
                return new String(fields.raw(), UTF_8);
            }
        }
        throw new AssertionError(object + " has no field " + name);
    }

    static List<String> items(String array) {
        byte[] bytes = ("{\"a\":" + array + "}").getBytes(UTF_8);
        var fields = new JsonObject(bytes, 0, bytes.length);
        fields.next();
        List<String> items = new ArrayList<>();
        for (JsonArray each = fields.array(); each.next(); ) {
            items.add(new String(bytes, each.start(), each.end() - each.start(), UTF_8));
        }
        return items;
    }

    String post(String path, String type, String body) throws Exception {
        var response = http.post(path, body, "Content-Type", type);
        assertThat(response.statusCode()).as("%s for %s", response.body(), body).isIn(200, 201);
        return response.body();
    }

    void produce(String topic, List<String> envelopes) throws Exception {
        post(
                "/topics/" + topic + "/records?mode=record",
                "application/x-ndjson",
                String.join("\n", envelopes) + "\n");
    }

    List<String> records(String path) throws Exception {
        return items(field(http.get(path).body(), "records"));
    }

    /** The stored keys or values of a topic. */
    List<byte[]> stored(String topic, String part) throws Exception {
        String page =
                http.get(
                                "/topics/"
                                        + topic
                                        + "/records?limit=1000&key_format=base64&value_format=base64")
                        .body();
        return JsonPath.<List<String>>read(page, "$.records[*]." + part + ".base64").stream()
                .map(Base64.getDecoder()::decode)
                .toList();
    }
}
