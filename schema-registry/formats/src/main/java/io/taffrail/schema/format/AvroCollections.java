package io.taffrail.schema.format;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Arrays and maps. */
final class AvroCollections {

    private AvroCollections() {}

    static final class Items extends AvroType {

        private final AvroType type;

        Items(AvroType type) {
            this.type = type;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (json.currentToken() != JsonToken.START_ARRAY) {
                throw ValueMismatch.at(json, expected());
            }
            out.enter();
            int start = out.beginItems();
            int items = 0;
            while (json.nextToken() != JsonToken.END_ARRAY) {
                try {
                    type.write(json, out);
                } catch (ValueMismatch e) {
                    throw e.within(items);
                }
                items++;
            }
            out.endItems(start, items);
            out.leave();
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            in.enter();
            json.writeStartArray();
            int index = 0;
            for (long left = in.readItems(); left > 0; left = in.readItems()) {
                for (; left > 0; left--) {
                    int start = in.position();
                    try {
                        type.read(in, json);
                        in.onItemRead(start);
                    } catch (ValueMismatch e) {
                        throw e.within(index);
                    }
                    index++;
                }
            }
            json.writeEndArray();
            in.leave();
        }

        @Override
        int matchScore(JsonParser json) {
            return json.currentToken() == JsonToken.START_ARRAY ? EXACT_MATCH : NO_MATCH;
        }

        @Override
        String expected() {
            return "an array";
        }
    }

    /** A map: an object with arbitrary keys. */
    static final class Entries extends AvroType.ObjectType {

        private final AvroType type;

        Entries(AvroType type) {
            this.type = type;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (json.currentToken() != JsonToken.START_OBJECT) {
                throw ValueMismatch.at(json, expected());
            }
            json.nextToken();
            writeFields(json, out);
        }

        @Override
        void writeFields(JsonParser json, AvroOutput out) throws ValueMismatch {
            out.enter();
            int start = out.beginItems();
            int entries = 0;
            for (JsonToken token = json.currentToken();
                    token != JsonToken.END_OBJECT;
                    token = json.nextToken()) {
                String name = json.currentName();
                out.writeText(name);
                json.nextToken();
                try {
                    type.write(json, out);
                } catch (ValueMismatch e) {
                    throw e.within(name);
                }
                entries++;
            }
            out.endItems(start, entries);
            out.leave();
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            in.enter();
            json.writeStartObject();
            for (long left = in.readItems(); left > 0; left = in.readItems()) {
                for (; left > 0; left--) {
                    String name = in.readText();
                    json.writeName(name);
                    try {
                        type.read(in, json);
                    } catch (ValueMismatch e) {
                        throw e.within(name);
                    }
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
        int matchScore(String name, JsonParser json) {
            return type.matchScore(json);
        }

        @Override
        int required() {
            return 0;
        }

        @Override
        boolean isRequired(String name) {
            return false;
        }

        @Override
        String expected() {
            return "an object";
        }
    }
}
