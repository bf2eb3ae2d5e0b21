package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.SerializedString;

/**
 * The codec of an Avro schema. The schema is compiled once into a tree of types, which converts a
 * record between JSON and Avro without building an intermediate tree.
 */
final class AvroCodec implements RecordCodec {

    private final Schema schema;
    private final AvroType plain;
    private final JsonGrowth growth;

    /** Compiled on first use, since only Confluent's routes need it. */
    private volatile @Nullable AvroType tagged;

    AvroCodec(Schema schema) {
        this.schema = schema;
        this.plain = compile(schema, false);
        this.growth = JsonGrowth.of(schema);
    }

    private static AvroType compile(Schema schema, boolean isTagged) {
        AvroType compiled = new Compiler(isTagged).compile(schema);
        return schema.getType() == Schema.Type.BYTES ? new AvroWholeBytes(compiled) : compiled;
    }

    private AvroType root(Unions unions) {
        AvroType root = unions == Unions.PLAIN ? plain : tagged;
        if (root == null) {
            root = compile(schema, true);
            tagged = root;
        }
        return root;
    }

    @Override
    public long jsonBytesMax(int recordBytes) {
        return growth.bytesFor(recordBytes);
    }

    @Override
    public Strings strings() {
        List<Boolean> areStrings =
                (schema.isUnion() ? schema.getTypes() : List.of(schema))
                        .stream()
                                .filter(type -> type.getType() != Schema.Type.NULL)
                                .map(AvroCodec::isString)
                                .toList();
        if (!areStrings.contains(true)) {
            return Strings.NEVER;
        }
        return areStrings.contains(false) ? Strings.SOMETIMES : Strings.ALWAYS;
    }

    private static boolean isString(Schema type) {
        return switch (type.getType()) {
            case STRING, ENUM -> true;
            case BYTES, FIXED -> !(type.getLogicalType() instanceof LogicalTypes.Decimal);
            default -> false;
        };
    }

    @Override
    public List<FieldQuery> queries(List<String> path, String operand) {
        return AvroQueries.of(schema, path, operand);
    }

    @Override
    public byte[] encode(byte[] json, int from, int to, int reservedBytes) throws SchemaViolation {
        return encode(json, from, to, reservedBytes, Unions.PLAIN);
    }

    @Override
    public byte[] encode(byte[] json, int from, int to, int reservedBytes, Unions unions)
            throws SchemaViolation {
        AvroType root = root(unions);
        AvroOutput out = new AvroOutput(json, from, to, reservedBytes);
        try (JsonParser parser =
                JsonStreams.FACTORY.createParser(
                        ObjectReadContext.empty(), json, from, to - from)) {
            if (parser.nextToken() == null) {
                throw new SchemaViolation("", root.expected(), "missing");
            }
            root.write(parser, out);
            if (parser.nextToken() != null) {
                throw new SchemaViolation("", "one record", "followed by more JSON");
            }
            return out.toBytes();
        } catch (ValueMismatch e) {
            throw e.toViolation();
        } catch (JacksonException e) {
            throw JsonStreams.violation(e);
        }
    }

    @Override
    public byte[] decode(byte[] record, int from, int to, Unions unions) throws SchemaViolation {
        return decode(new AvroInput(record, from, to), to - from, unions);
    }

    @Override
    public byte[] display(byte[] record, int from, int to) throws SchemaViolation {
        var in = new AvroInput(record, from, to);
        in.showsTimes = true;
        return decode(in, to - from, Unions.PLAIN);
    }

    private byte[] decode(AvroInput in, int recordBytes, Unions unions) throws SchemaViolation {
        JsonStreams.Output out = new JsonStreams.Output(recordBytes);
        try (var turn = new LargeRecordLock()) {
            turn.acquireFor(jsonBytesMax(recordBytes));
            try (JsonGenerator json = out.generator()) {
                root(unions).read(in, json);
            }
            in.finish();
            return out.toByteArray();
        } catch (ValueMismatch e) {
            throw e.toViolation();
        } catch (JacksonException e) {
            throw new SchemaViolation(e.getOriginalMessage());
        }
    }

    /** Compiles the types of one schema, each record type once. */
    private static final class Compiler {

        private static final GenericData WITHOUT_CONVERSIONS = new GenericData();

        private final Map<String, AvroRecord> records = new HashMap<>();
        private final boolean isTagged;

        Compiler(boolean isTagged) {
            this.isTagged = isTagged;
        }

        AvroType compile(Schema schema) {
            LogicalType logical = schema.getLogicalType();
            AvroType special = logical == null ? null : compile(schema, logical);
            if (special != null) {
                return special;
            }
            return switch (schema.getType()) {
                case NULL -> new AvroBasicTypes.Null();
                case BOOLEAN -> new AvroBasicTypes.Bool();
                case INT -> new AvroBasicTypes.Integral(true);
                case LONG -> new AvroBasicTypes.Integral(false);
                case FLOAT -> new AvroBasicTypes.FloatingPoint(true);
                case DOUBLE -> new AvroBasicTypes.FloatingPoint(false);
                case STRING -> new AvroBasicTypes.Text();
                case BYTES -> new AvroBasicTypes.Octets(AvroBasicTypes.Octets.ANY);
                case FIXED -> new AvroBasicTypes.Octets(schema.getFixedSize());
                case ENUM -> new AvroBasicTypes.Symbol(schema.getEnumSymbols());
                case ARRAY -> new AvroCollections.Items(compile(schema.getElementType()));
                case MAP -> new AvroCollections.Entries(compile(schema.getValueType()));
                case UNION ->
                        new AvroUnion(
                                schema.getTypes().stream().map(this::compile).toList(),
                                schema.getTypes().stream().map(Schema::getFullName).toList(),
                                isTagged);
                case RECORD -> record(schema);
            };
        }

        private @Nullable AvroType compile(Schema schema, LogicalType logical) {
            if (logical instanceof LogicalTypes.Decimal decimal) {
                int length =
                        schema.getType() == Schema.Type.FIXED
                                ? schema.getFixedSize()
                                : AvroBasicTypes.Octets.ANY;
                return new AvroLogicalTypes.Decimal(
                        decimal.getPrecision(), decimal.getScale(), length, isTagged);
            }
            return logical.getName().equals("uuid")
                    ? new AvroLogicalTypes.Uuid(schema.getType() == Schema.Type.STRING, isTagged)
                    : AvroLogicalTypes.Time.of(logical.getName());
        }

        private AvroType record(Schema schema) {
            AvroRecord known = records.get(schema.getFullName());
            if (known != null) {
                return known;
            }
            AvroRecord compiled = new AvroRecord(schema.getName());
            records.put(schema.getFullName(), compiled);
            List<AvroRecord.Field> fields = new ArrayList<>();
            for (Schema.Field field : schema.getFields()) {
                fields.add(
                        new AvroRecord.Field(
                                new SerializedString(field.name()),
                                compile(field.schema()),
                                whenMissing(field)));
            }
            compiled.define(fields);
            return compiled;
        }

        /** The encoded default, or the encoded null for a nullable field without a default. */
        private static byte @Nullable [] whenMissing(Schema.Field field) {
            boolean isNullable = !field.hasDefaultValue() && field.schema().isNullable();
            if (!field.hasDefaultValue() && !isNullable) {
                return null;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                Object value = isNullable ? null : WITHOUT_CONVERSIONS.getDefaultValue(field);
                BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(bytes, null);
                new GenericDatumWriter<>(field.schema(), WITHOUT_CONVERSIONS).write(value, encoder);
                encoder.flush();
                return bytes.toByteArray();
            } catch (RuntimeException | IOException | StackOverflowError e) {
                // Older registries accepted defaults that do not match their types.
                return null;
            }
        }
    }
}
