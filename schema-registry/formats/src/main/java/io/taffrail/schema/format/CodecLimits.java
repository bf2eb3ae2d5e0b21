package io.taffrail.schema.format;

/** Limits the cost of one record, so that a few bytes cannot exhaust the heap or the stack. */
final class CodecLimits {

    /** The maximum nesting of records, arrays and maps. */
    static final int DEPTH_MAX = 200;

    /** In JSON, a union can add one level to each. */
    static final int JSON_DEPTH_MAX = 2 * DEPTH_MAX + 10;

    static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The maximum size of a converted record, which field names and defaults make larger. */
    static final int RESULT_BYTES_MAX = Math.clamp(HEAP_BYTES / 16, 16 << 20, 1 << 30);

    /** The maximum size of a record as a library's object tree. */
    static final long TREE_BYTES_MAX = Math.max(HEAP_BYTES / 4, 32 << 20);

    private CodecLimits() {}

    static int deeper(int depth) throws ValueMismatch {
        if (depth >= DEPTH_MAX) {
            throw new ValueMismatch(
                    "nested more than " + DEPTH_MAX + " levels deep",
                    "a less deeply nested record");
        }
        return depth + 1;
    }
}
