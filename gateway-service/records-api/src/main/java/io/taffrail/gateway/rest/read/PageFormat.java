package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.StatelessReader.Slice;
import io.taffrail.protocol.records.CorruptBatchException;

/**
 * The format of a page of records: an object with the position of the next page, or an array with
 * that position in a header.
 *
 * @param end the text after the last record of an array
 * @param isStorable whether caches may store the page
 */
record PageFormat(
        String mediaType, boolean isArray, String end, boolean isStorable, Elements elements) {

    /** Writes records, each followed by a comma. */
    @FunctionalInterface
    interface Elements {

        /**
         * @param afterEach may drain the written bytes
         */
        void write(Slice slice, JsonBytes out, Runnable afterEach) throws CorruptBatchException;
    }

    static PageFormat object(Encoding encoding) {
        return new PageFormat("application/json", false, "", false, encoded(encoding));
    }

    static Elements encoded(Encoding encoding) {
        return (slice, out, afterEach) ->
                slice.chunk().encode(encoding, slice.records(), out, afterEach);
    }

    String begin() {
        return isArray ? "[" : "{\"records\":[";
    }
}
