package io.taffrail.schema;

import java.nio.ByteBuffer;

/**
 * The prefix of a record that was written with a schema: a zero byte and the four-byte schema id.
 */
public final class SchemaIdPrefix {

    public static final int SIZE_BYTES = 5;

    /** The bytes do not start with an id. */
    public static final int NONE = -1;

    private static final byte MAGIC = 0;

    private SchemaIdPrefix() {}

    /**
     * The id at the start of the bytes, or {@link #NONE}. JSON and text never start with this
     * prefix.
     */
    public static int of(byte[] bytes, int from, int to) {
        if (to - from < SIZE_BYTES || bytes[from] != MAGIC) {
            return NONE;
        }
        int id =
                (bytes[from + 1] & 0xff) << 24
                        | (bytes[from + 2] & 0xff) << 16
                        | (bytes[from + 3] & 0xff) << 8
                        | bytes[from + 4] & 0xff;
        return id < 0 ? NONE : id;
    }

    /** The variant for a buffer, which must be big-endian. */
    public static int of(ByteBuffer bytes, int from, int to) {
        if (to - from < SIZE_BYTES || bytes.get(from) != MAGIC) {
            return NONE;
        }
        int id = bytes.getInt(from + 1);
        return id < 0 ? NONE : id;
    }

    /** Writes the prefix into the first bytes of a record. */
    public static void put(byte[] record, int id) {
        record[0] = MAGIC;
        record[1] = (byte) (id >>> 24);
        record[2] = (byte) (id >>> 16);
        record[3] = (byte) (id >>> 8);
        record[4] = (byte) id;
    }
}
