package io.taffrail.connect.type;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Parses JSON without rounding a number or dropping a repeated field. */
public final class ExactJson {

    private static final int DEPTH_MAX = 100;

    static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(DEPTH_MAX)
                                                    .build())
                                    .build())
                    .enable(
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                            DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private ExactJson() {}

    /**
     * @throws RecordMismatch unless the bytes are exactly one JSON value
     */
    public static JsonNode parse(byte[] json) {
        try {
            return MAPPER.readValue(json, JsonNode.class);
        } catch (JacksonException | NumberFormatException e) {
            throw new RecordMismatch(
                    "the data is neither JSON nor encoded with a schema of its topic ("
                            + (e instanceof JacksonException syntax
                                    ? syntax.getOriginalMessage()
                                    : e.getMessage())
                            + ")");
        }
    }
}
