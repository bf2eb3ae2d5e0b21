package io.taffrail.schema.format;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/** A compiled type of an Avro schema. Converts a JSON value to Avro's binary encoding, and back. */
abstract class AvroType {

    /** The result of {@link #matchScore} for a value that the type does not accept. */
    static final int NO_MATCH = 0;

    /** The type accepts the value, but another type would be a better match. */
    static final int WEAK_MATCH = 1;

    /** The value is an exact match for the type. */
    static final int EXACT_MATCH = 9;

    /** Writes the parser's current value, and leaves the parser at the value's last token. */
    abstract void write(JsonParser json, AvroOutput out) throws ValueMismatch;

    abstract void read(AvroInput in, JsonGenerator json) throws ValueMismatch;

    /**
     * How well the parser's current value matches, from {@link #NO_MATCH} to {@link #EXACT_MATCH}.
     * An object or an array is scored only by its first token.
     */
    abstract int matchScore(JsonParser json);

    /** Describes the expected value, for error messages. */
    abstract String expected();

    /** A type that is an object in JSON. */
    abstract static class ObjectType extends AvroType {

        /**
         * Like {@link #write}, but the parser is at the first field name or the end of the object.
         */
        abstract void writeFields(JsonParser json, AvroOutput out) throws ValueMismatch;

        /** How well a field matches, given its name and the parser's current value. */
        abstract int matchScore(String name, JsonParser json);

        /** The number of required fields. */
        abstract int required();

        abstract boolean isRequired(String name);
    }
}
