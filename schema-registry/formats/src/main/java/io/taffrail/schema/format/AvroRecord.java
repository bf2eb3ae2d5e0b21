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
final class AvroRecord extends AvroType.Membered {

    /**
     * A field of the schema.
     * @param whenMissing the bytes to write if the JSON omits the field, or null if it is required
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Member(SerializedString name, AvroType type, byte @Nullable [] whenMissing) {}

    private final String name;
    private Member[] members = {};
    private PropertyNameMatcher names = matcher(List.of());
    private int required;

    AvroRecord(String name) {
        this.name = name;
    }

    /** Called after construction, because the types of the fields may refer to this record. */
    void define(List<Member> all) {
        members = all.toArray(Member[]::new);
        names = matcher(all.stream().map(member -> member.name().getValue()).toList());
        required = (int) all.stream().filter(member -> member.whenMissing() == null).count();
    }

    static PropertyNameMatcher matcher(List<String> names) {
        return JsonStreams.FACTORY.constructNameMatcher(
                names.stream().map(Named::fromString).toList(), false);
    }

    @Override
    void write(JsonParser json, AvroOutput out) throws Unfit {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw Unfit.at(json, expected());
        }
        write(json, out, json.nextNameMatch(names));
    }

    @Override
    void writeMembers(JsonParser json, AvroOutput out) throws Unfit {
        write(json, out, json.currentNameMatch(names));
    }

    private void write(JsonParser json, AvroOutput out, int first) throws Unfit {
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
                members[match].type.write(json, out);
            } catch (Unfit e) {
                throw e.within(members[match].name.getValue());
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
            for (; next < members.length; next++) {
                writeMissing(members[next], out);
            }
        }
        out.leave();
    }

    private static void writeMissing(Member member, AvroOutput out) throws Unfit {
        byte[] bytes = member.whenMissing;
        if (bytes == null) {
            throw new Unfit("missing", member.type.expected()).within(member.name.getValue());
        }
        out.write(bytes, 0, bytes.length);
    }

    private Unfit unknown(String member) {
        String known =
                Unfit.oneOf(Arrays.stream(members).map(each -> each.name.getValue()).toList());
        return new Unfit(
                        "unknown",
                        members.length == 0 ? "no fields" : known + " (of record " + name + ")")
                .within(member);
    }

    /** The fields from the first out-of-order field on, in arrival order. */
    private final class Unordered {

        private final int firstMember;
        private final int start;

        /** The start of each field, or 0 if it has not arrived. */
        private final int[] starts;

        private final int[] lengths;

        Unordered(int firstMember, int start) {
            this.firstMember = firstMember;
            this.start = start;
            this.starts = new int[members.length];
            this.lengths = new int[members.length];
        }

        void begin(int member, AvroOutput out) throws Unfit {
            if (member < firstMember || starts[member] > 0) {
                throw new Unfit("specified twice", "it once")
                        .within(members[member].name.getValue());
            }
            starts[member] = out.size() - start + 1;
        }

        void end(int member, AvroOutput out) {
            lengths[member] = out.size() - start + 1 - starts[member];
        }

        void writeTo(AvroOutput out) throws Unfit {
            byte[] written = out.takeBack(start);
            for (int i = firstMember; i < members.length; i++) {
                if (starts[i] > 0) {
                    out.write(written, starts[i] - 1, lengths[i]);
                } else {
                    writeMissing(members[i], out);
                }
            }
        }
    }

    @Override
    void read(AvroInput in, JsonGenerator json) throws Unfit {
        in.enter();
        json.writeStartObject();
        for (Member member : members) {
            json.writeName(member.name);
            try {
                member.type.read(in, json);
            } catch (Unfit e) {
                throw e.within(member.name.getValue());
            }
        }
        json.writeEndObject();
        in.leave();
    }

    @Override
    int fit(JsonParser json) {
        return json.currentToken() == JsonToken.START_OBJECT ? EXACTLY : NOT;
    }

    @Override
    int fit(String member, JsonParser json) {
        int match = names.matchName(member);
        return match < 0 ? NOT : members[match].type.fit(json);
    }

    int size() {
        return members.length;
    }

    boolean has(String member) {
        return names.matchName(member) >= 0;
    }

    @Override
    int required() {
        return required;
    }

    @Override
    boolean isRequired(String member) {
        int match = names.matchName(member);
        return match >= 0 && members[match].whenMissing == null;
    }

    @Override
    String expected() {
        return "an object with the fields of " + name;
    }
}
