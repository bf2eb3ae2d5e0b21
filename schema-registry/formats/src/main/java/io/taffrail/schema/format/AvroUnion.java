package io.taffrail.schema.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.sym.PropertyNameMatcher;

/**
 * A union. JSON may name the branch, as in {@code {"string": "x"}}, or give only the value, which
 * selects the best matching branch. Plain output names the branch wherever that selection would not
 * restore it.
 */
final class AvroUnion extends AvroType {

    private static final int NONE = -1;

    private final AvroType[] types;
    private final SerializedString[] tags;
    private final PropertyNameMatcher tagNames;
    private final int nullType;

    /** The only non-null type, or {@link #NONE} if there are several. */
    private final int onlyType;

    /** The indexes of the {@link #types} that are objects in JSON. */
    private final int[] objects;

    /** Whether output always names the type. */
    private final boolean isTagged;

    AvroUnion(List<AvroType> types, List<String> tags, boolean isTagged) {
        this.isTagged = isTagged;
        this.types = types.toArray(AvroType[]::new);
        this.tags = tags.stream().map(SerializedString::new).toArray(SerializedString[]::new);
        this.tagNames = AvroRecord.matcher(tags);
        this.nullType = tags.indexOf("null");
        int[] others = IntStream.range(0, types.size()).filter(i -> i != nullType).toArray();
        this.onlyType = others.length == 1 ? others[0] : NONE;
        this.objects =
                Arrays.stream(others).filter(i -> types.get(i) instanceof ObjectType).toArray();
    }

    @Override
    void write(JsonParser json, AvroOutput out) throws ValueMismatch {
        JsonToken token = json.currentToken();
        if (token == JsonToken.START_OBJECT) {
            writeObject(json, out);
            return;
        }
        int type = token == JsonToken.VALUE_NULL ? nullType : onlyType;
        if (type == NONE) {
            type = best(json);
        }
        out.writeLong(type);
        types[type].write(json, out);
    }

    private int best(JsonParser json) throws ValueMismatch {
        int best = NONE;
        int bestScore = NO_MATCH;
        for (int i = 0; i < types.length; i++) {
            int matchScore = types[i].matchScore(json);
            if (matchScore > bestScore) {
                best = i;
                bestScore = matchScore;
            }
        }
        if (best == NONE) {
            throw ValueMismatch.at(json, expected());
        }
        return best;
    }

    private void writeObject(JsonParser json, AvroOutput out) throws ValueMismatch {
        long start = json.currentTokenLocation().getByteOffset();
        int tag = json.nextNameMatch(tagNames);
        if (tag >= 0 && isTag(tag, start, out.lookAhead())) {
            json.nextToken();
            out.writeLong(tag);
            types[tag].write(json, out);
            if (json.nextToken() != JsonToken.END_OBJECT) {
                throw new ValueMismatch(
                        "an object with more than the type " + tags[tag], "one type");
            }
            return;
        }
        if (objects.length == 0) {
            throw ValueMismatch.at(json, expected());
        }
        int type = objects.length == 1 ? objects[0] : bestObject(start, out.lookAhead());
        out.writeLong(type);
        ((ObjectType) types[type]).writeFields(json, out);
    }

    /** Whether the first name in an object is a type name rather than a field name. */
    private boolean isTag(int tag, long start, AvroLookAhead lookAhead) throws ValueMismatch {
        String name = tags[tag].getValue();
        if (Arrays.stream(objects).noneMatch(i -> mayHave(types[i], name))) {
            return true;
        }
        try (JsonParser ahead = lookAhead.at(start)) {
            // Advance past the brace and the first name, to its value.
            ahead.nextToken();
            ahead.nextToken();
            ahead.nextToken();
            boolean isMatch = types[tag].matchScore(ahead) > NO_MATCH;
            ahead.skipChildren();
            boolean isAlone = ahead.nextToken() == JsonToken.END_OBJECT;
            lookAhead.count(ahead);
            return isMatch && isAlone;
        }
    }

    private static boolean mayHave(AvroType type, String field) {
        return !(type instanceof AvroRecord record) || record.has(field);
    }

    /**
     * Chooses among several records and a map, by the names of the fields and the kinds of their
     * values.
     */
    private int bestObject(long start, AvroLookAhead lookAhead) throws ValueMismatch {
        boolean[] isExcluded = new boolean[objects.length];
        int[] requiredPresent = new int[objects.length];
        int fields = 0;
        try (JsonParser ahead = lookAhead.at(start)) {
            ahead.nextToken();
            for (String name = ahead.nextName(); name != null; name = ahead.nextName()) {
                ahead.nextToken();
                fields++;
                for (int i = 0; i < objects.length; i++) {
                    ObjectType type = (ObjectType) types[objects[i]];
                    isExcluded[i] |= type.matchScore(name, ahead) == NO_MATCH;
                    requiredPresent[i] += type.isRequired(name) ? 1 : 0;
                }
                ahead.skipChildren();
            }
            lookAhead.count(ahead);
        }
        List<Integer> best = new ArrayList<>();
        int bestScore = WEAK_MATCH;
        for (int i = 0; i < objects.length; i++) {
            ObjectType type = (ObjectType) types[objects[i]];
            int matchScore =
                    isExcluded[i] || requiredPresent[i] < type.required()
                            ? NO_MATCH
                            : shapeScore(type, fields);
            if (matchScore > bestScore) {
                best.clear();
                bestScore = matchScore;
            }
            if (matchScore == bestScore) {
                best.add(objects[i]);
            }
        }
        if (best.isEmpty()) {
            throw new ValueMismatch("an object that matches none of the union's types", expected());
        }
        if (best.size() > 1) {
            List<String> names = best.stream().map(type -> tags[type].getValue()).toList();
            throw new ValueMismatch(
                    "an object that matches several types",
                    ValueMismatch.oneOf(names)
                            + " as its name, such as {\""
                            + names.getFirst()
                            + "\": {…}}");
        }
        return best.getFirst();
    }

    /**
     * Prefers a record with exactly those fields, then a record that needs defaults, then a map.
     */
    private static int shapeScore(ObjectType type, int fields) {
        if (type instanceof AvroRecord record) {
            return record.size() == fields ? EXACT_MATCH : EXACT_MATCH - 1;
        }
        return WEAK_MATCH;
    }

    @Override
    void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
        int type = in.readIndex(types.length, "type");
        if (type == nullType || (!isTagged && isUnambiguous(type))) {
            types[type].read(in, json);
        } else if (isTagged) {
            json.writeStartObject();
            json.writeName(tags[type]);
            types[type].read(in, json);
            json.writeEndObject();
        } else {
            readChecked(type, in, json);
        }
    }

    /** Whether no value of the type can be mistaken for another type, or for a tagged value. */
    private boolean isUnambiguous(int type) {
        if (!(types[type] instanceof ObjectType)) {
            return types[type] instanceof AvroCollections.Items
                    || types.length - objects.length - (nullType == NONE ? 0 : 1) == 1;
        }
        return objects.length == 1
                && types[type] instanceof AvroRecord record
                && record.size() != 1;
    }

    /** Names the type unless the bare value would be encoded with the same type. */
    private void readChecked(int type, AvroInput in, JsonGenerator json) throws ValueMismatch {
        var scratch = JsonStreams.Output.forPart(json);
        try (JsonGenerator part = scratch.generator()) {
            types[type].read(in, part);
        }
        boolean isNamed = choice(scratch.toByteArray()) != type;
        if (isNamed) {
            json.writeStartObject();
            json.writeName(tags[type]);
        }
        json.writeRawValue(scratch.toString(StandardCharsets.UTF_8));
        if (isNamed) {
            json.writeEndObject();
        }
    }

    /** The type that {@link #write} selects for a bare value, or {@link #NONE}. */
    private int choice(byte[] value) {
        var lookAhead = new AvroLookAhead(value, 0, value.length);
        try (JsonParser json = lookAhead.at(0)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return best(json);
            }
            int tag = json.nextNameMatch(tagNames);
            if (tag >= 0 && isTag(tag, 0, lookAhead)) {
                return NONE;
            }
            return objects.length == 1 ? objects[0] : bestObject(0, lookAhead);
        } catch (ValueMismatch | JacksonException e) {
            return NONE;
        }
    }

    @Override
    int matchScore(JsonParser json) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            return EXACT_MATCH;
        }
        return Arrays.stream(types).mapToInt(type -> type.matchScore(json)).max().orElse(NO_MATCH);
    }

    @Override
    String expected() {
        return Arrays.stream(types).map(AvroType::expected).collect(Collectors.joining(", or "));
    }
}
