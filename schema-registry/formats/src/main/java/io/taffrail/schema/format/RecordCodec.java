package io.taffrail.schema.format;

import java.util.List;

/** Converts records of one schema between JSON and the bytes that follow the schema's id. */
public interface RecordCodec {

    /** The JSON dialect, named after its treatment of Avro's unions. */
    enum Unions {
        /** {@code "name":"x"}. A branch is named only where the value alone would be ambiguous. */
        PLAIN,
        /** Avro's JSON encoding: {@code "name":{"string":"x"}}, and decimals as bytes. */
        TAGGED
    }

    /** Whether a whole record can be a string, which determines how unquoted text is read. */
    enum Strings {
        NEVER,
        SOMETIMES,
        /** Apart from null. */
        ALWAYS
    }

    /**
     * Encodes plain JSON, in which any union may name its branch.
     *
     * @param reservedBytes the number of bytes to leave free at the start of the result, for an id
     */
    byte[] encode(byte[] json, int from, int to, int reservedBytes) throws SchemaViolation;

    /** Encodes JSON in the given dialect. */
    default byte[] encode(byte[] json, int from, int to, int reservedBytes, Unions unions)
            throws SchemaViolation {
        return encode(json, from, to, reservedBytes);
    }

    /** The record as JSON on one line. */
    byte[] decode(byte[] record, int from, int to, Unions unions) throws SchemaViolation;

    /** Plain JSON for a person to read, with dates and times in ISO 8601 instead of numbers. */
    default byte[] display(byte[] record, int from, int to) throws SchemaViolation {
        return decode(record, from, to, Unions.PLAIN);
    }

    /** Checks an encoded record against the schema. */
    default void validate(byte[] record, int from, int to) throws SchemaViolation {
        decode(record, from, to, Unions.PLAIN);
    }

    /** An approximate upper bound on what {@link #decode} returns for a record of that size. */
    long jsonBytesMax(int recordBytes);

    Strings strings();

    /**
     * Translates a search condition for the plain JSON of these records. Unions and multiple
     * message types give several interpretations. Empty if the schema adds nothing to the condition
     * as written.
     */
    default List<FieldQuery> queries(List<String> path, String operand) {
        return List.of();
    }
}
