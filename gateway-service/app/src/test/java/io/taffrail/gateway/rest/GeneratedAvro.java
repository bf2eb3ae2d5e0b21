package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.schema.SchemaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;

/** Random Avro schemas. Field names repeat, so that the branches of unions resemble each other. */
final class GeneratedAvro implements GeneratedRecords {

    private static final List<String> NAMES = List.of("string", "a", "map", "base64");
    private static final List<Type> PRIMITIVES =
            List.of(
                    Type.BOOLEAN,
                    Type.INT,
                    Type.LONG,
                    Type.FLOAT,
                    Type.DOUBLE,
                    Type.STRING,
                    Type.BYTES);
    private static final List<LogicalType> LONG_TIMES =
            List.of(
                    LogicalTypes.timeMicros(),
                    LogicalTypes.timestampMillis(),
                    LogicalTypes.timestampMicros(),
                    LogicalTypes.timestampNanos(),
                    LogicalTypes.localTimestampMillis());

    private final Random random;
    private final Schema schema;
    private int names;

    GeneratedAvro(Random random) {
        this.random = random;
        // A top-level null is a tombstone, and top-level bytes have no length in Confluent's
        // format.
        this.schema =
                switch (random.nextInt(6)) {
                    case 0 -> union(2, false);
                    case 1 ->
                            Schema.createUnion(
                                    Schema.create(Type.STRING),
                                    Schema.create(Type.INT),
                                    Schema.create(Type.LONG));
                    default -> record(3, 4);
                };
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Schema schema(int depth, boolean isInUnion) {
        return switch (random.nextInt(depth == 0 ? 7 : 15)) {
            case 0, 1 -> Schema.create(any(PRIMITIVES));
            case 2 -> Schema.createEnum(name(), null, "gen", List.of("A", "NaN", "string"));
            case 3 -> fixed(random.nextInt(1, 4));
            case 4 ->
                    random.nextBoolean()
                            ? any(LONG_TIMES).addToSchema(Schema.create(Type.LONG))
                            : any(List.of(LogicalTypes.date(), LogicalTypes.timeMillis()))
                                    .addToSchema(Schema.create(Type.INT));
            case 5 ->
                    LogicalTypes.decimal(any(List.of(4, 38)), random.nextInt(5))
                            .addToSchema(
                                    random.nextBoolean() ? fixed(16) : Schema.create(Type.BYTES));
            case 6 ->
                    LogicalTypes.uuid()
                            .addToSchema(
                                    random.nextBoolean() ? fixed(16) : Schema.create(Type.STRING));
            case 7 -> Schema.createArray(schema(depth - 1, false));
            case 8 -> Schema.createMap(schema(depth - 1, false));
            case 9, 10 -> record(depth - 1, random.nextInt(3));
            default -> isInUnion ? record(depth - 1, 1) : union(depth, true);
        };
    }

    private String name() {
        return "T" + names++;
    }

    private Schema fixed(int size) {
        return Schema.createFixed(name(), null, "gen", size);
    }

    private Schema record(int depth, int count) {
        List<Schema.Field> fields =
                NAMES.stream()
                        .limit(count)
                        .map(name -> new Schema.Field(name, schema(depth, false)))
                        .toList();
        return Schema.createRecord(name(), null, "gen", false, fields);
    }

    private Schema union(int depth, boolean mayBeNull) {
        Map<String, Schema> branches = new LinkedHashMap<>();
        if (mayBeNull && random.nextBoolean()) {
            branches.put("null", Schema.create(Type.NULL));
        }
        for (int i = random.nextInt(5); i >= 0; i--) {
            Schema branch = schema(random.nextBoolean() ? 0 : depth - 1, true);
            branches.put(branch.getFullName(), branch);
        }
        return Schema.createUnion(List.copyOf(branches.values()));
    }

    private Object value(Schema of) {
        if (of.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            BigInteger limit = BigInteger.TEN.pow(decimal.getPrecision());
            BigInteger digits =
                    any(
                            List.of(
                                    BigInteger.ZERO,
                                    BigInteger.valueOf('2'),
                                    limit.subtract(BigInteger.ONE),
                                    new BigInteger(130, random).mod(limit).negate()));
            var number = new BigDecimal(digits, decimal.getScale());
            var conversion = new Conversions.DecimalConversion();
            return of.getType() == Type.FIXED
                    ? conversion.toFixed(number, of, decimal)
                    : conversion.toBytes(number, of, decimal);
        }
        return switch (of.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> any(INTS);
            case LONG -> any(LONGS);
            case FLOAT -> any(FLOATS);
            case DOUBLE -> any(DOUBLES);
            case STRING ->
                    of.getLogicalType() == null
                            ? any(TEXTS)
                            : new UUID(random.nextLong(), random.nextLong()).toString();
            case BYTES -> ByteBuffer.wrap(any(TEXTS).getBytes(UTF_8));
            case ENUM -> new GenericData.EnumSymbol(of, any(of.getEnumSymbols()));
            case UNION -> value(any(of.getTypes()));
            case FIXED -> {
                byte[] bytes = new byte[of.getFixedSize()];
                random.nextBytes(bytes);
                yield new GenericData.Fixed(of, bytes);
            }
            case ARRAY -> {
                List<Object> items = new ArrayList<>();
                for (int i = random.nextInt(3); i > 0; i--) {
                    items.add(value(of.getElementType()));
                }
                yield items;
            }
            case MAP -> {
                Map<String, Object> entries = new HashMap<>();
                for (int i = random.nextInt(3); i > 0; i--) {
                    entries.put(
                            any(random.nextBoolean() ? NAMES : TEXTS), value(of.getValueType()));
                }
                yield entries;
            }
            case RECORD -> {
                var record = new GenericData.Record(of);
                of.getFields().forEach(field -> record.put(field.pos(), value(field.schema())));
                yield record;
            }
        };
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public String schema() {
        return schema.toString();
    }

    @Override
    public Sample next() throws IOException {
        Object value = value(schema);
        return new Sample(write(value, false), new String(write(value, true), UTF_8));
    }

    private byte[] write(Object value, boolean isJson) throws IOException {
        var out = new ByteArrayOutputStream();
        Encoder encoder =
                isJson
                        ? EncoderFactory.get().jsonEncoder(schema, out)
                        : EncoderFactory.get().binaryEncoder(out, null);
        new GenericDatumWriter<>(schema, new GenericData()).write(value, encoder);
        encoder.flush();
        return out.toByteArray();
    }

    private GenericDatumReader<Object> reader() {
        return new GenericDatumReader<>(
                schema, schema, new GenericData().setFastReaderEnabled(false));
    }

    @Override
    public byte[] parse(String json) throws IOException {
        return write(reader().read(null, DecoderFactory.get().jsonDecoder(schema, json)), false);
    }

    /** Avro's JSON encoding, which names every branch and distinguishes -0.0 from 0.0. */
    @Override
    public Object value(byte[] stored) throws IOException {
        return new String(
                write(reader().read(null, DecoderFactory.get().binaryDecoder(stored, null)), true),
                UTF_8);
    }
}
