package io.taffrail.schema.format;

import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;

/** Additional passes over a record's JSON, with which unions choose a branch for an object. */
final class AvroLookAhead {

    private static final long BYTES_MIN = 16 << 20;
    private static final long PASSES_MAX = 64;

    private final byte[] json;
    private final int from;
    private final int to;
    private long bytesLeft;

    AvroLookAhead(byte[] json, int from, int to) {
        this.json = json;
        this.from = from;
        this.to = to;
        this.bytesLeft = Math.max(BYTES_MIN, PASSES_MAX * (to - from));
    }

    /** A parser that starts at that byte of the JSON. */
    JsonParser at(long start) {
        int skipped = (int) start;
        return JsonStreams.FACTORY.createParser(
                ObjectReadContext.empty(), json, from + skipped, to - from - skipped);
    }

    /** Nested unions each make their own passes, so they share one limit. */
    void count(JsonParser finished) throws ValueMismatch {
        bytesLeft -= finished.currentLocation().getByteOffset();
        if (bytesLeft < 0) {
            throw new ValueMismatch(
                    "an object that matches several types",
                    "the name of its type, as {\"type\": value}");
        }
    }
}
