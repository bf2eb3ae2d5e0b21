package io.taffrail.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InputEncoder.Notation;
import io.taffrail.schema.format.RecordCodec.Unions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * The versions of a key schema, each of which encodes the same key as different bytes. Immutable.
 *
 * @param versions oldest first, and not empty
 */
public record KeySchemas(List<Version> versions) {

    /** Protobuf's JSON has 64-bit integers as strings. */
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,19}");

    /** A schema and its id. */
    public record Version(int id, ParsedSchema schema) {

        /** The key with the id as its prefix, or null if it does not match. */
        public byte @Nullable [] encode(byte[] given, Notation notation) {
            try {
                byte[] key =
                        new InputEncoder(schema).encode(given, notation, SchemaIdPrefix.SIZE_BYTES);
                SchemaIdPrefix.put(key, id);
                return key;
            } catch (SchemaViolation e) {
                return null;
            }
        }

        private byte @Nullable [] decode(byte[] key) {
            try {
                return schema.codec()
                        .decode(key, SchemaIdPrefix.SIZE_BYTES, key.length, Unions.PLAIN);
            } catch (SchemaViolation e) {
                return null;
            }
        }

        private byte[] relabel(byte[] key) {
            byte[] copy = key.clone();
            SchemaIdPrefix.put(copy, id);
            return copy;
        }
    }

    /**
     * Converts a key that was stored with the writer's schema to the latest version; null if that
     * is impossible.
     */
    public byte @Nullable [] toLatest(Version writer, byte[] key) {
        return convert(writer, versions.getLast(), key);
    }

    /**
     * Whether {@link #toLatest} keeps every value of the key in its field. If it drops or renames a
     * field, or rounds a number, different keys can get the same result.
     */
    public boolean keepsValues(Version writer, byte[] key) {
        byte[] converted = toLatest(writer, key);
        return converted == null
                || scalars(versions.getLast().decode(converted))
                        .containsAll(scalars(writer.decode(key)));
    }

    /**
     * Whether one of the key's {@link #forms} is read with other values than the key has. Another
     * key then has the same form.
     */
    public boolean rounds(byte[] given, byte[] form) {
        int id = SchemaIdPrefix.of(form, 0, form.length);
        Version writer =
                versions.stream().filter(each -> each.id() == id).findFirst().orElseThrow();
        // The input has several notations for the path of a field.
        List<Object> kept = new ArrayList<>();
        scalars(writer.decode(form)).forEach(each -> kept.add(each.value()));
        return !scalars(given).stream().map(Scalar::value).allMatch(kept::remove);
    }

    private record Scalar(String path, Object value) {}

    private static List<Scalar> scalars(byte @Nullable [] json) {
        byte[] text = Objects.requireNonNullElse(json, new byte[0]);
        List<Scalar> scalars = new ArrayList<>();
        try (JsonParser parser = JsonMapper.shared().createParser(text)) {
            while (parser.nextToken() instanceof JsonToken token) {
                if (token.isScalarValue()) {
                    String value = parser.getString();
                    scalars.add(
                            new Scalar(
                                    parser.streamReadContext().pathAsPointer().toString(),
                                    token.isNumeric() || INTEGER.matcher(value).matches()
                                            ? new BigDecimal(value).stripTrailingZeros()
                                            : value));
                }
            }
            return scalars;
        } catch (JacksonException | NumberFormatException e) {
            // A key can be text without quotes.
            return List.of(new Scalar("", new String(text, UTF_8)));
        }
    }

    private static byte @Nullable [] convert(Version writer, Version reader, byte[] key) {
        byte[] json = writer.decode(key);
        if (json == null) {
            return null;
        }
        if (writer.schema() instanceof AvroSchema from
                && reader.schema() instanceof AvroSchema to) {
            byte[] resolved =
                    AvroResolution.convert(
                            from.schema(), to.schema(), key, SchemaIdPrefix.SIZE_BYTES);
            if (resolved != null) {
                return reader.relabel(resolved);
            }
        }
        byte[] byName = reader.encode(json, Notation.JSON);
        byte[] byNumber = byFieldNumber(writer, reader, key);
        // A different message index means that the file's messages were reordered.
        return byNumber == null
                        || byName != null
                                && byName[SchemaIdPrefix.SIZE_BYTES]
                                        != key[SchemaIdPrefix.SIZE_BYTES]
                ? byName
                : byNumber;
    }

    /** Protobuf identifies fields by number, so compatible versions have the same bytes. */
    private static byte @Nullable [] byFieldNumber(Version writer, Version reader, byte[] key) {
        if (writer.schema().type() != SchemaType.PROTOBUF
                || reader.schema().type() != SchemaType.PROTOBUF) {
            return null;
        }
        byte[] same = reader.relabel(key);
        byte[] json = reader.decode(same);
        return json != null && Arrays.equals(reader.encode(json, Notation.JSON), same)
                ? same
                : null;
    }

    /** The probable encodings of a key under older versions. The caller must verify them. */
    public Stream<byte[]> guesses(byte[] latest) {
        Version writer = versions.getLast();
        if (SchemaIdPrefix.of(latest, 0, latest.length) != writer.id()) {
            return Stream.empty();
        }
        List<Version> older = versions.subList(0, versions.size() - 1);
        return Stream.concat(
                older.stream().map(version -> version.relabel(latest)),
                older.stream()
                        .flatMap(version -> Stream.ofNullable(convert(writer, version, latest))));
    }

    /** The key encoded with each version that it matches, newest first. */
    public List<byte[]> forms(byte[] given, Notation notation) {
        List<byte[]> forms = new ArrayList<>();
        for (Version version : versions.reversed()) {
            byte[] form = version.encode(given, notation);
            if (form != null) {
                forms.add(form);
            }
        }
        return forms;
    }
}
