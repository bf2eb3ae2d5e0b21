package io.taffrail.schema.format;

/** What one record may cost, so that a few bytes cannot ask for all memory or all stack. */
final class Bounds {

    /** Records, arrays and maps within each other. */
    static final int DEPTH_MAX = 200;

    /** In JSON a union adds a level of its own to each. */
    static final int JSON_DEPTH_MAX = 2 * DEPTH_MAX + 10;

    private static final int SMALL_BYTES = 16 << 20;
    private static final int GROWTH = 64;

    private Bounds() {}

    /** How long a record may become in its other form: names and defaults make it longer. */
    static long bytesMax(int givenBytes) {
        return Math.min(Integer.MAX_VALUE - 64, Math.max(SMALL_BYTES, (long) GROWTH * givenBytes));
    }

    static int deeper(int depth) throws Unfit {
        if (depth >= DEPTH_MAX) {
            throw new Unfit(
                    "nested more than " + DEPTH_MAX + " levels deep",
                    "a less deeply nested record");
        }
        return depth + 1;
    }
}
