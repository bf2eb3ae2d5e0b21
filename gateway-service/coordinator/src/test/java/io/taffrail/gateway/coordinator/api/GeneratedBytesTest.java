package io.taffrail.gateway.coordinator.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kafka's classes write the coordinators' records, compressed batches and the requests between
 * nodes. An upgrade of Kafka must not change these bytes. Each file has what its version wrote.
 */
class GeneratedBytesTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String BATCH = "batch ";
    private static final byte[] VALUE = "a value that repeats; ".repeat(5).getBytes(UTF_8);

    private static Stream<String> recorded() throws IOException {
        Path resources = Path.of("src/test/resources");
        return Stream.concat(
                Files.readAllLines(resources.resolve("kafka-4.3.1-bytes.txt")).stream(),
                Files.readAllLines(resources.resolve("kafka-4.4.0-bytes.txt")).stream());
    }

    static Stream<String> messages() throws IOException {
        return recorded().filter(line -> !line.startsWith(BATCH));
    }

    static Stream<String> batches() throws IOException {
        return recorded().filter(line -> line.startsWith(BATCH));
    }

    /** A line has a class, a version, and the bytes of a message in which every field is set. */
    @ParameterizedTest
    @MethodSource("messages")
    void aMessageHasTheSameFieldsAndBytes(String line) throws Exception {
        String[] columns = line.split(" ", -1);

        assertThat(message(columns[0], Short.parseShort(columns[1]))).isEqualTo(columns[2]);
    }

    /** Only an uncompressed batch has the same bytes, because codecs improve. */
    @ParameterizedTest
    @MethodSource("batches")
    void aBatchHasTheSameRecords(String line) throws Exception {
        String[] columns = line.split(" ", -1);
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            reader.open(ByteBuffer.wrap(HEX.parseHex(columns[2])), 0);

            assertThat(reader.next()).isTrue();
            assertThat(reader.value()).isEqualTo(ByteBuffer.wrap(VALUE));
            assertThat(reader.next()).isFalse();
        }
        if (Compression.valueOf(columns[1]) == Compression.NONE) {
            assertThat(batch(Compression.NONE)).isEqualTo(columns[2]);
        }
    }

    static String batch(Compression compression) {
        var writer = new BatchWriter(compression, 1 << 20);
        writer.append(1_000, new byte[] {1}, VALUE, List.of());
        return hex(writer.build());
    }

    /** Fills the schema, reads the result with the generated class, and writes it with that. */
    static String message(String name, short version) throws Exception {
        Class<?> type = Class.forName("org.apache.kafka." + name);
        Schema schema = ((Schema[]) type.getField("SCHEMAS").get(null))[version];
        Object filled = value(schema, "");
        ByteBuffer bytes = ByteBuffer.allocate(schema.sizeOf(filled));
        schema.write(bytes, filled);
        var message = (ApiMessage) type.getConstructor().newInstance();
        message.read(new ByteBufferAccessor(bytes.flip()), version);
        assertThat(bytes.hasRemaining()).isFalse();
        return hex(MessageUtil.toByteBufferAccessor(message, version).buffer());
    }

    /** Derived from the field's name, so that two fields cannot change places unnoticed. */
    private static Object value(Type type, String name) {
        // Kafka 4.4 renamed this field of TxnOffsetCommit.
        int number = 1 + Math.floorMod(name.replace("_or_member_epoch", "").hashCode(), 126);
        if (type instanceof Schema schema) {
            var struct = new Struct(schema);
            for (BoundField field : schema.fields()) {
                struct.set(field, value(field.def.type, field.def.name));
            }
            return struct;
        }
        if (type instanceof TaggedFields tagged) {
            var values = new TreeMap<Integer, Object>();
            tagged.fields().forEach((tag, field) -> values.put(tag, value(field.type, field.name)));
            return values;
        }
        if (type.isArray()) {
            return new Object[] {value(type.arrayElementType().orElseThrow(), name)};
        }
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "BOOLEAN" -> true;
            case "INT8" -> Byte.valueOf((byte) number);
            case "INT16" -> Short.valueOf((short) number);
            case "INT32", "UINT16" -> Integer.valueOf(number);
            case "INT64" -> Long.valueOf(number);
            case "FLOAT64" -> Double.valueOf(number);
            case "UUID" -> new Uuid(number, number);
            case "STRING" -> Integer.toString(number);
            case "BYTES" -> ByteBuffer.wrap(new byte[] {(byte) number});
            case "RECORDS" -> MemoryRecords.EMPTY;
            default -> throw new IllegalArgumentException(type.toString());
        };
    }

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return HEX.formatHex(bytes);
    }
}
