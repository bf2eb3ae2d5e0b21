package io.taffrail.schema.format;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.sym.PropertyNameMatcher;
import tools.jackson.core.util.Named;

/**
 * A record. Fields are written in place while they arrive in schema order. From the first field
 * that is out of order, they are reordered at the end.
 */
final class AvroRecord extends AvroType.ObjectType {

    /**
     * A field of the schema.
     *
     * @param whenMissing the bytes to write if the JSON omits the field, or null if it is required
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Field(SerializedString name, AvroType type, byte @Nullable [] whenMissing) {}

    private final String name;
    private Field[] fields = {};
    private PropertyNameMatcher names = matcher(List.of());
    private int required;

    AvroRecord(String name) {
        this.name = name;
    }

    /** Called after construction, because the types of the fields may refer to this record. */
    void define(List<Field> all) {
        fields = all.toArray(Field[]::new);
        names = matcher(all.stream().map(field -> field.name().getValue()).toList());
        required = (int) all.stream().filter(field -> field.whenMissing() == null).count();
    }

    static PropertyNameMatcher matcher(List<String> names) {
        return JsonStreams.FACTORY.constructNameMatcher(
                names.stream().map(Named::fromString).toList(), false);
    }

    @Override
    void write(JsonParser json, AvroOutput out) throws ValueMismatch {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw ValueMismatch.at(json, expected());
        }
        write(json, out, json.nextNameMatch(names));
    }

    @Override
    void writeFields(JsonParser json, AvroOutput out) throws ValueMismatch {
        write(json, out, json.currentNameMatch(names));
    }

    private void write(JsonParser json, AvroOutput out, int first) throws ValueMismatch {
        out.enter();
        int next = 0;
        Unordered rest = null;
        int match = first;
        while (match != PropertyNameMatcher.MATCH_END_OBJECT) {
            if (match < 0) {
                throw unknown(json.currentName());
            }
            json.nextToken();
            if (rest == null && match != next) {
                rest = new Unordered(next, out.size());
            }
            if (rest != null) {
                rest.begin(match, out);
            }
            try {
                fields[match].type.write(json, out);
            } catch (ValueMismatch e) {
                throw e.within(fields[match].name.getValue());
            }
            if (rest == null) {
                next++;
            } else {
                rest.end(match, out);
            }
            match = json.nextNameMatch(names);
        }
        if (rest != null) {
            rest.writeTo(out);
        } else {
            for (; next < fields.length; next++) {
                writeMissing(fields[next], out);
            }
        }
        out.leave();
    }

    private static void writeMissing(Field field, AvroOutput out) throws ValueMismatch {
        byte[] bytes = field.whenMissing;
        if (bytes == null) {
            throw new ValueMismatch("missing", field.type.expected()).within(field.name.getValue());
        }
        out.write(bytes, 0, bytes.length);
    }

    private ValueMismatch unknown(String field) {
        String known =
                ValueMismatch.oneOf(
                        Arrays.stream(fields).map(each -> each.name.getValue()).toList());
        return new ValueMismatch(
                        "unknown",
                        fields.length == 0 ? "no fields" : known + " (of record " + name + ")")
                .within(field);
    }

    /** The fields from the first out-of-order field on, in arrival order. */
    private final class Unordered {

        private final int firstField;
        private final int start;

        /** The start of each field, or 0 if it has not arrived. */
        private final int[] starts;

        private final int[] lengths;

        Unordered(int firstField, int start) {
            this.firstField = firstField;
            this.start = start;
            this.starts = new int[fields.length];
            this.lengths = new int[fields.length];
        }

        void begin(int field, AvroOutput out) throws ValueMismatch {
            if (field < firstField || starts[field] > 0) {
                throw new ValueMismatch("specified twice", "it once")
                        .within(fields[field].name.getValue());
            }
            starts[field] = out.size() - start + 1;
        }

        void end(int field, AvroOutput out) {
            lengths[field] = out.size() - start + 1 - starts[field];
        }

        void writeTo(AvroOutput out) throws ValueMismatch {
            byte[] written = out.removeFrom(start);
            for (int i = firstField; i < fields.length; i++) {
                if (starts[i] > 0) {
                    out.write(written, starts[i] - 1, lengths[i]);
                } else {
                    writeMissing(fields[i], out);
                }
            }
        }
    }

    @Override
    void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
        in.enter();
        json.writeStartObject();
        for (Field field : fields) {
            json.writeName(field.name);
            try {
                field.type.read(in, json);
            } catch (ValueMismatch e) {
                throw e.within(field.name.getValue());
            }
        }
        json.writeEndObject();
        in.leave();
    }

    @Override
    int matchScore(JsonParser json) {
        return json.currentToken() == JsonToken.START_OBJECT ? EXACT_MATCH : NO_MATCH;
    }

    @Override
    int matchScore(String field, JsonParser json) {
        int match = names.matchName(field);
        return match < 0 ? NO_MATCH : fields[match].type.matchScore(json);
    }

    int size() {
        return fields.length;
    }

    boolean has(String field) {
        return names.matchName(field) >= 0;
    }

    @Override
    int required() {
        return required;
    }

    @Override
    boolean isRequired(String field) {
        int match = names.matchName(field);
        return match >= 0 && fields[match].whenMissing == null;
    }

    @Override
    String expected() {
        return "an object with the fields of " + name;
    }
}
