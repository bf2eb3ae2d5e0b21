package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeRecordsTest {

    private static final String NESTED =
            """
            syntax = "proto3"; import "google/protobuf/any.proto";
            message Tree { repeated Tree trees = 1; google.protobuf.Any any = 2; string text = 3; }
            """;

    /** More objects than the limit allows with the heap of this test. */
    private static final int TOO_MANY = (int) (CodecLimits.TREE_BYTES_MAX / 150);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    AVRO | {"type":"array","items":"null"} | [null,null,null,null,null,null,null,null,null,null,null,null,null,null,null]
                    AVRO | {"type":"map","values":["null",{"type":"enum","name":"a.long.Name","symbols":["A_VERY_LONG_SYMBOL"]}]} | {"":"A_VERY_LONG_SYMBOL"}
                    AVRO | {"type":"record","name":"R","fields":[{"name":"a_long_name_of_nothing","type":"null"},{"name":"next_of_the_list","type":["null","R"]}]} | {"next_of_the_list":{"next_of_the_list":{}}}
                    AVRO | {"type":"bytes","logicalType":"decimal","precision":60,"scale":60} | 1e-60
                    PROTOBUF | syntax = "proto3"; message A { repeated B b = 1; } message B { int64 a_long_name = 1; double another_long_name = 2; } | {"b":[{},{},{},{},{},{},{},{}]}
                    PROTOBUF | syntax = "proto3"; message A { repeated E e = 1; } enum E { A_VERY_LONG_SYMBOL_OF_ZERO = 0; } | {"e":[0,0,0,0,0,0,0,0,0,0,0,0]}
                    JSON | {} | {"a":[1,2,3]}
                    """)
    void theEstimateCoversTheDecodedRecord(SchemaType type, String schema, String json)
            throws Exception {
        RecordCodec codec = codec(type, schema);
        byte[] record = encode(codec, json);

        for (Unions unions : Unions.values()) {
            assertThat((long) codec.decode(record, 0, record.length, unions).length)
                    .isLessThanOrEqualTo(codec.jsonBytesMax(record.length));
        }
    }

    @Test
    void aLargeProtobufRecordKeepsItsText() throws Exception {
        RecordCodec codec = codec(SchemaType.PROTOBUF, NESTED);
        String json =
                "{\"trees\":["
                        + "{\"trees\":[],\"text\":\"é\\\"😀\"},".repeat(10_000)
                        + "{\"trees\":[],\"text\":\"\"}],\"text\":\"\"}";
        byte[] record = encode(codec, json);

        assertThat(codec.decode(record, 0, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource({"PROTOBUF", "JSON"})
    void jsonWithTooManyValuesIsRejectedAsTooLarge(SchemaType type) throws Exception {
        RecordCodec codec = codec(type, type == SchemaType.JSON ? "{}" : NESTED);

        assertThatThrownBy(() -> encode(codec, "{\"trees\":[" + "{},".repeat(TOO_MANY) + "{}]}"))
                .isInstanceOfSatisfying(
                        SchemaViolation.class, e -> assertThat(e.isTooLarge()).isTrue())
                .hasMessageContaining("TAFFRAIL_HEAP");
    }

    @Test
    void tooManyMessagesAreNotDecodedEvenWithinAnAny() throws Exception {
        RecordCodec codec = codec(SchemaType.PROTOBUF, NESTED);
        byte[] trees = "\n\0".repeat(TOO_MANY).getBytes(UTF_8);
        var any = Any.newBuilder().setTypeUrl("x/Tree").setValue(ByteString.copyFrom(trees));
        var packed = new ByteArrayOutputStream();
        packed.write(2 << 3 | 2);
        any.build().writeDelimitedTo(packed);

        for (byte[] message : new byte[][] {trees, packed.toByteArray()}) {
            byte[] record = ByteBuffer.allocate(1 + message.length).put(1, message).array();
            assertThatThrownBy(() -> codec.decode(record, 0, record.length, Unions.PLAIN))
                    .hasMessageContaining("too many values");
        }
    }

    @ParameterizedTest
    @CsvSource({"allOf", "anyOf", "oneOf"})
    void theFirstOfManyViolationsIsReported(String keyword) throws Exception {
        String required =
                IntStream.range(0, 200)
                        .mapToObj("\"column%d\""::formatted)
                        .collect(Collectors.joining(","));
        RecordCodec codec =
                codec(
                        SchemaType.JSON,
                        "{\"%s\":[{\"items\":{\"%s\":[{\"required\":[%s]}]}},{\"type\":\"string\"}]}"
                                .formatted(keyword, keyword, required));

        assertThatThrownBy(() -> encode(codec, "[" + "{},".repeat(100) + "{}]"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("[0]: required property 'column0'");
    }

    @Test
    void violationsOfAnotherBranchDoNotRejectARecord() throws Exception {
        RecordCodec codec =
                codec(
                        SchemaType.JSON,
                        "{\"oneOf\":[{\"items\":{\"type\":\"string\"}},{\"items\":{\"not\":{\"type\":\"string\"}}}]}");
        String numbers = "[" + "1,".repeat(100);

        assertThat(encode(codec, numbers + "1]")).hasSize(203);
        assertThatThrownBy(() -> encode(codec, numbers + "\"a\"]"))
                .isInstanceOf(SchemaViolation.class);
    }

    private static RecordCodec codec(SchemaType type, String schema) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(type, schema)).codec();
    }

    private static byte[] encode(RecordCodec codec, String json) throws SchemaViolation {
        byte[] bytes = json.getBytes(UTF_8);
        return codec.encode(bytes, 0, bytes.length, 0);
    }
}
