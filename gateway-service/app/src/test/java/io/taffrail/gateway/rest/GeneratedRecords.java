package io.taffrail.gateway.rest;

import io.taffrail.schema.SchemaType;
import java.util.List;

/** A random schema and values, with the format's own library as the reference. */
interface GeneratedRecords {

    /** Strings that can be mistaken for something else. */
    List<String> TEXTS =
            List.of(
                    "",
                    "A",
                    "42",
                    "null",
                    "true",
                    "NaN",
                    "1.50",
                    "string",
                    "map",
                    "\"quoted\"",
                    "{\"a\":1}",
                    "a\r\nb",
                    "\0\0\0\0\1x",
                    "\ufeffZoë 😀",
                    "2026-01-31",
                    "back\\slash");

    List<Long> LONGS =
            List.of(0L, 1L, -1L, 50L, 1L << 31, (1L << 53) + 1, Long.MAX_VALUE, Long.MIN_VALUE);
    List<Integer> INTS = List.of(0, 1, -1, 50, Integer.MAX_VALUE, Integer.MIN_VALUE);
    List<Double> DOUBLES =
            List.of(
                    0.0,
                    -0.0,
                    0.1,
                    5.0,
                    1e22,
                    Double.MIN_VALUE,
                    -Double.MAX_VALUE,
                    Double.NaN,
                    Double.POSITIVE_INFINITY);
    List<Float> FLOATS =
            List.of(
                    0f,
                    -0f,
                    0.1f,
                    5f,
                    Float.MIN_VALUE,
                    Float.MAX_VALUE,
                    Float.NaN,
                    Float.NEGATIVE_INFINITY);

    /**
     * One value.
     *
     * @param stored the bytes after the schema id
     * @param json as the library prints it
     */
    record Sample(byte[] stored, String json) {}

    SchemaType type();

    String schema();

    Sample next() throws Exception;

    /** Reads JSON with the library, and returns the bytes that follow the schema id. */
    byte[] parse(String json) throws Exception;

    /** Reads stored bytes with the library, into an object that equals only the same value. */
    Object value(byte[] stored) throws Exception;
}
