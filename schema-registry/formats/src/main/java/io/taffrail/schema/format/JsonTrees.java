package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts JSON to a tree, for libraries that need one, and to its minimal text. */
final class JsonTrees {

    static final JsonMapper MAPPER =
            JsonMapper.builder(JsonStreams.FACTORY)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    private JsonTrees() {}

    /** Parses the text of a schema. */
    static JsonNode parse(String text) throws InvalidSchema {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            throw new InvalidSchema(
                    "the schema is not valid JSON"
                            + JsonStreams.location(e)
                            + JsonStreams.reason(e.getOriginalMessage()));
        }
    }

    static String minimized(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length);
        minimize(bytes, 0, bytes.length, out);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Removes whitespace. Numbers stay as they are written. */
    static void minimize(byte[] json, int from, int to, ByteArrayOutputStream out) {
        try (JsonParser parser =
                        JsonStreams.FACTORY.createParser(
                                ObjectReadContext.empty(), json, from, to - from);
                JsonGenerator generator =
                        JsonStreams.FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isNumeric()) {
                    generator.writeNumber(parser.getString());
                } else {
                    generator.copyCurrentEvent(parser);
                }
            }
        }
    }

    /** Sorts the fields of all objects by name. */
    static JsonNode sorted(JsonNode value) {
        if (value instanceof ArrayNode array) {
            ArrayNode all = MAPPER.createArrayNode();
            array.forEach(each -> all.add(sorted(each)));
            return all;
        }
        if (value instanceof ObjectNode object) {
            var fields = new TreeMap<String, JsonNode>();
            object.forEachEntry(fields::put);
            ObjectNode all = MAPPER.createObjectNode();
            fields.forEach((name, field) -> all.set(name, sorted(field)));
            return all;
        }
        return value;
    }
}
