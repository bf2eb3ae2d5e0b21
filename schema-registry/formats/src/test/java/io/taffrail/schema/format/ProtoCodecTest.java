package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Api;
import com.google.protobuf.ApiProto;
import com.google.protobuf.Method;
import com.google.protobuf.SourceContext;
import com.google.protobuf.Syntax;
import com.google.protobuf.util.JsonFormat;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtoCodecTest {

    private static final String ORDER =
            """
            syntax = "proto3"; package shop; import "google/protobuf/timestamp.proto";
            message Order {
              int64 id = 1; string customer_name = 2; Kind kind = 3; repeated Item items = 4;
              google.protobuf.Timestamp at = 5; map<string, int32> tags = 6; uint64 large = 7; Order next = 8;
              message Item { string name = 1; double price = 2; message Part { bool is_new = 1; } }
            }
            enum Kind { NEW = 0; PAID = 1; }
            message Other { string text = 1; }
            """;

    @Test
    void recordsMatchProtobufsOwnEncoding() throws Exception {
        String schema =
                Base64.getEncoder()
                        .encodeToString(ApiProto.getDescriptor().toProto().toByteArray());
        RecordCodec codec = codec(schema);
        Api api =
                Api.newBuilder()
                        .setName("Zoë")
                        .addMethods(Method.newBuilder().setName("m").setRequestStreaming(true))
                        .setSourceContext(SourceContext.newBuilder().setFileName("f"))
                        .setSyntax(Syntax.SYNTAX_PROTO3)
                        .build();
        String json =
                JsonFormat.printer()
                        .omittingInsignificantWhitespace()
                        .alwaysPrintFieldsWithNoPresence()
                        .print(api);
        byte[] record = encode(codec, json);
        assertThat(record[0]).isZero();
        assertThat(Api.parseFrom(Arrays.copyOfRange(record, 1, record.length))).isEqualTo(api);
        assertThat(codec.decode(record, 0, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(json);
    }

    @Test
    void jsonAcceptsBothFormsOfFieldNames() throws Exception {
        RecordCodec codec = codec(ORDER);
        byte[] json =
                "x{\"customer_name\": \"A\", \"id\": \"5\", \"kind\": \"PAID\", \"at\": \"1970-01-01T00:00:01Z\"}"
                        .getBytes(UTF_8);
        byte[] record = codec.encode(json, 1, json.length, 5);
        assertThat(Arrays.copyOf(record, 6)).containsOnly(0);
        assertThat(codec.decode(record, 5, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(
                        "{\"id\":\"5\",\"customerName\":\"A\",\"kind\":\"PAID\",\"items\":[],"
                                + "\"at\":\"1970-01-01T00:00:01Z\",\"tags\":{},\"large\":\"0\"}");
    }

    @Test
    void aRecordWithoutIndexesIsTheFirstMessage() throws Exception {
        RecordCodec codec =
                codec("syntax = \"proto3\"; message A { int32 id = 1; string name = 2; }");
        byte[] record = {8, 1, 18, 1, 'x'};

        assertThat(codec.decode(record, 0, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo("{\"id\":1,\"name\":\"x\"}");
    }

    @Test
    void theIndexesBeforeARecordNameItsMessage() throws Exception {
        RecordCodec codec = codec(ORDER);
        assertThat(decode(codec, 2, 2, 10, 1, 'x')).isEqualTo("{\"text\":\"x\"}");
        assertThat(decode(codec, 2, 0, 8, 1)).startsWith("{\"id\":\"1\"");
        assertThat(decode(codec, 4, 0, 0, 10, 1, 'x'))
                .isEqualTo("{\"@type\":\"shop.Order.Item\",\"name\":\"x\",\"price\":0.0}");
        assertThat(decode(codec, 6, 0, 0, 0, 8, 1))
                .isEqualTo("{\"@type\":\"shop.Order.Item.Part\",\"isNew\":true}");
        assertThatThrownBy(() -> decode(codec, 2, 4))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("message 2 of 2");
        assertThatThrownBy(() -> decode(codec, 1)).isInstanceOf(SchemaViolation.class);
        assertThat(decode(codec)).startsWith("{\"id\":\"0\"");
        assertThatThrownBy(() -> decode(codec, 0, 8))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("shop.Order");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {"id": "x"} | id is "x"
                    {"colour": 1} | colour is unknown: expected one of id, customerName, kind, items, at, tags, large, next (of message Order)
                    {"items": [{"name": "a"}, {"price": "b"}]} | items[1].price is "b"
                    {"items": [{"size": 1}]} | items[0].size is unknown
                    {"next": {"next": {"kind": "GONE"}}} | next.next.kind is "GONE"
                    {"at": "yesterday"} | at is "yesterday"
                    {"tags": {"a": "b"}} | tags.a is "b"
                    {"large": 1e999999999} | large is
                    {id: 1} | line 1
                    {"id": 1} {} | one value
                    [] | the record is an array
                    {"at": "2026-31-12T00:00:00Z"} | at is "2026-31-12T00:00:00Z"
                    {"at": "2026-02-30T00:00:00Z"} | at is "2026-02-30T00:00:00Z"
                    {"at": "2026-01-01T25:00:00Z"} | at is "2026-01-01T25:00:00Z"
                    {"at": "2026-01-01T00:00:00+99:00"} | at is "2026-01-01T00:00:00+99:00"
                    {"customerName": 5} | customerName is 5: expected a string
                    {"customerName": ["a"]} | customerName is an array
                    {"customerName": "\\ud800"} | unpaired surrogate
                    {"customerName": "a", "customer_name": "b"} | customer_name is specified twice
                    {"id": 1, "id": 2} | id is specified twice
                    {"id": 1.5} | id is 1.5
                    {"large": -1} | large is -1
                    {"name": "a"} | name is unknown
                    {"@type": "shop.Gone"} | @type is "shop.Gone"
                    """)
    void aViolationIsReportedWithItsPath(String json, String message) {
        assertThatThrownBy(() -> encode(codec(ORDER), json))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining(message);
    }

    @Test
    void linesMayEndWithCarriageReturns() throws Exception {
        RecordCodec codec =
                codec(
                        "// notes\rsyntax = \"proto3\";\rmessage Note { // text\r string text = 1; }\r");
        assertThat(encode(codec, "{\"text\":\"\\r\"}")).containsExactly(0, 10, 1, '\r');
    }

    @Test
    void aStoredTimestampOutOfRangeIsADecodeError() {
        assertThatThrownBy(() -> decode(codec(ORDER), 0, 42, 7, 8, 255, 255, 255, 255, 255, 127))
                .isInstanceOf(SchemaViolation.class);
    }

    @Test
    void requiredFieldsAreNamedWhenTheyAreMissing() {
        assertThatThrownBy(() -> encode(codec("message M { required int32 a = 1; }"), "{}"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessage("the record is missing a");
        assertThatThrownBy(() -> encode(codec("enum E { A = 0; }"), "{}"))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("no message");
    }

    @Test
    @Tag("slow")
    void smallInputCannotExhaustTheHeapOrTheStack() throws Exception {
        assertThatThrownBy(() ->
                        encode(codec(ORDER), "{\"next\":".repeat(150) + "{}" + "}".repeat(150)))
                .isInstanceOf(SchemaViolation.class);
        assertThatThrownBy(() -> encode(codec(ORDER), "{\"next\":".repeat(100_000)))
                .isInstanceOf(SchemaViolation.class);
        StringBuilder wide =
                new StringBuilder(
                        "syntax = \"proto3\"; message M { repeated W w = 1; } message W {");
        for (int i = 1; i <= 1_000; i++) {
            wide.append("int32 a_field_with_a_long_name_")
                    .append(i)
                    .append(" = ")
                    .append(i)
                    .append(";");
        }
        RecordCodec codec = codec(wide + "}");
        byte[] record = new byte[10_001];
        for (int i = 1; i < record.length; i += 2) {
            record[i] = 10;
        }
        assertThatThrownBy(() -> codec.decode(record, 0, record.length, Unions.PLAIN))
                .isInstanceOf(SchemaViolation.class)
                .hasMessageContaining("bytes as JSON");
    }

    @Test
    void arbitraryBytesAreDecodedOrRejected() throws Exception {
        long seed = Long.getLong("seed", 28);
        Random random = new Random(seed);
        RecordCodec codec = codec(ORDER);
        byte[] record =
                encode(
                        codec,
                        "{\"id\": 5, \"customerName\": \"Ada\", \"items\": [{\"name\": \"a\", \"price\": 1}], \"tags\": {\"a\": 1}}");
        int read = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = record.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                codec.decode(damaged, 0, damaged.length, Unions.PLAIN);
                read++;
            } catch (SchemaViolation e) {
                assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
            }
        }
        assertThat(read).isPositive();
    }

    private static String decode(RecordCodec codec, int... bytes) throws SchemaViolation {
        byte[] record = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            record[i] = (byte) bytes[i];
        }
        return new String(codec.decode(record, 0, record.length, Unions.PLAIN), UTF_8);
    }

    private static byte[] encode(RecordCodec codec, String json) throws SchemaViolation {
        byte[] bytes = json.getBytes(UTF_8);
        return codec.encode(bytes, 0, bytes.length, 0);
    }

    private static RecordCodec codec(String schema) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.PROTOBUF, schema)).codec();
    }

    @Test
    void anAnyOfAnUnknownTypeKeepsItsBytesAndTheOtherFields() throws Exception {
        RecordCodec codec =
                codec(
                        """
                        syntax = "proto3"; import "google/protobuf/any.proto";
                        message Event { string id = 1; repeated google.protobuf.Any details = 2; }
                        """);
        String json =
                """
                {"id":"a","details":[{"@type":"x/other.Thing","@bytes":"CAE="},\
                {"@type":"x/Event","id":"b","details":[{"@type":"plain","@bytes":""}]}]}\
                """;
        byte[] record = encode(codec, json);

        assertThat(codec.decode(record, 0, record.length, Unions.PLAIN))
                .asString(UTF_8)
                .isEqualTo(json);
    }
}
