package io.taffrail.schema.format;

/** What one record may cost, so that a few bytes cannot ask for all memory or all stack. */
final class Bounds {

    /** Records, arrays and maps within each other. */
    static final int DEPTH_MAX = 200;

    /** In JSON a union adds a level of its own to each. */
    static final int JSON_DEPTH_MAX = 2 * DEPTH_MAX + 10;

    static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** A record in its other form, which names and default values make longer. */
    static final int RESULT_BYTES_MAX = Math.clamp(HEAP_BYTES / 16, 16 << 20, 1 << 30);

    /** A record as the objects of a library. */
    static final long TREE_BYTES_MAX = Math.max(HEAP_BYTES / 4, 32 << 20);

    private Bounds() {}

    static int deeper(int depth) throws Unfit {
        if (depth >= DEPTH_MAX) {
            throw new Unfit(
                    "nested more than " + DEPTH_MAX + " levels deep",
                    "a less deeply nested record");
        }
        return depth + 1;
    }
}
