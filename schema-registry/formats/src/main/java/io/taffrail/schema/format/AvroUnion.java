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
                Arrays.stream(others).filter(i -> types.get(i) instanceof Membered).toArray();
    }

    @Override
    void write(JsonParser json, AvroOutput out) throws Unfit {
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

    private int best(JsonParser json) throws Unfit {
        int best = NONE;
        int bestFit = NOT;
        for (int i = 0; i < types.length; i++) {
            int fit = types[i].fit(json);
            if (fit > bestFit) {
                best = i;
                bestFit = fit;
            }
        }
        if (best == NONE) {
            throw Unfit.at(json, expected());
        }
        return best;
    }

    private void writeObject(JsonParser json, AvroOutput out) throws Unfit {
        long start = json.currentTokenLocation().getByteOffset();
        int tag = json.nextNameMatch(tagNames);
        if (tag >= 0 && isTag(tag, start, out.lookAhead())) {
            json.nextToken();
            out.writeLong(tag);
            types[tag].write(json, out);
            if (json.nextToken() != JsonToken.END_OBJECT) {
                throw new Unfit("an object with more than the type " + tags[tag], "one type");
            }
            return;
        }
        if (objects.length == 0) {
            throw Unfit.at(json, expected());
        }
        int type = objects.length == 1 ? objects[0] : bestObject(start, out.lookAhead());
        out.writeLong(type);
        ((Membered) types[type]).writeMembers(json, out);
    }

    /** Whether the first name in an object is a type name rather than a field name. */
    private boolean isTag(int tag, long start, AvroLookAhead again) throws Unfit {
        String name = tags[tag].getValue();
        if (Arrays.stream(objects).noneMatch(i -> mayHave(types[i], name))) {
            return true;
        }
        try (JsonParser ahead = again.at(start)) {
            ahead.nextToken();
            ahead.nextToken();
            ahead.nextToken();
            boolean isFitting = types[tag].fit(ahead) > NOT;
            ahead.skipChildren();
            boolean isAlone = ahead.nextToken() == JsonToken.END_OBJECT;
            again.count(ahead);
            return isFitting && isAlone;
        }
    }

    private static boolean mayHave(AvroType type, String member) {
        return !(type instanceof AvroRecord record) || record.has(member);
    }

    /**
     * Chooses among several records and a map, by the names of the fields and the kinds of their
     * values.
     */
    private int bestObject(long start, AvroLookAhead again) throws Unfit {
        boolean[] isOut = new boolean[objects.length];
        int[] given = new int[objects.length];
        int fields = 0;
        try (JsonParser ahead = again.at(start)) {
            ahead.nextToken();
            for (String name = ahead.nextName(); name != null; name = ahead.nextName()) {
                ahead.nextToken();
                fields++;
                for (int i = 0; i < objects.length; i++) {
                    Membered type = (Membered) types[objects[i]];
                    isOut[i] |= type.fit(name, ahead) == NOT;
                    given[i] += type.isRequired(name) ? 1 : 0;
                }
                ahead.skipChildren();
            }
            again.count(ahead);
        }
        List<Integer> best = new ArrayList<>();
        int bestFit = BARELY;
        for (int i = 0; i < objects.length; i++) {
            Membered type = (Membered) types[objects[i]];
            int fit = isOut[i] || given[i] < type.required() ? NOT : fitOfShape(type, fields);
            if (fit > bestFit) {
                best.clear();
                bestFit = fit;
            }
            if (fit == bestFit) {
                best.add(objects[i]);
            }
        }
        if (best.isEmpty()) {
            throw new Unfit("an object that matches none of the union's types", expected());
        }
        if (best.size() > 1) {
            List<String> names = best.stream().map(type -> tags[type].getValue()).toList();
            throw new Unfit(
                    "an object that matches several types",
                    Unfit.oneOf(names)
                            + " as its name, such as {\""
                            + names.getFirst()
                            + "\": {…}}");
        }
        return best.getFirst();
    }

    /**
     * Prefers a record with exactly those fields, then a record that needs defaults, then a map.
     */
    private static int fitOfShape(Membered type, int fields) {
        if (type instanceof AvroRecord record) {
            return record.size() == fields ? EXACTLY : EXACTLY - 1;
        }
        return BARELY;
    }

    @Override
    void read(AvroInput in, JsonGenerator json) throws Unfit {
        int type = in.readIndex(types.length, "type");
        if (type == nullType || (!isTagged && isEvident(type))) {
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
    private boolean isEvident(int type) {
        if (!(types[type] instanceof Membered)) {
            return types[type] instanceof AvroCollections.Items
                    || types.length - objects.length - (nullType == NONE ? 0 : 1) == 1;
        }
        return objects.length == 1
                && types[type] instanceof AvroRecord record
                && record.size() != 1;
    }

    /** Names the type unless the bare value would be encoded with the same type. */
    private void readChecked(int type, AvroInput in, JsonGenerator json) throws Unfit {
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
        var again = new AvroLookAhead(value, 0, value.length);
        try (JsonParser json = again.at(0)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return best(json);
            }
            int tag = json.nextNameMatch(tagNames);
            if (tag >= 0 && isTag(tag, 0, again)) {
                return NONE;
            }
            return objects.length == 1 ? objects[0] : bestObject(0, again);
        } catch (Unfit | JacksonException e) {
            return NONE;
        }
    }

    @Override
    int fit(JsonParser json) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            return EXACTLY;
        }
        return Arrays.stream(types).mapToInt(type -> type.fit(json)).max().orElse(NOT);
    }

    @Override
    String expected() {
        return Arrays.stream(types).map(AvroType::expected).collect(Collectors.joining(", or "));
    }
}
