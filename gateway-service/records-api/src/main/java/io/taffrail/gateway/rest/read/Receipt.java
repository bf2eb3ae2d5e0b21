package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.json.JsonBytes;

/**
 * Identifies a record that a stream has sent. It has everything that an acknowledgement needs, so
 * records in flight take no memory.
 *
 * @param number how many records the stream has sent, including this one
 * @param topic its index among the stream's topics
 */
record Receipt(StreamId stream, long number, int topic, int partition, long offset) {

    /** The number of a receipt that commits nothing. */
    static final long KEEP_ALIVE = 0;

    private static final int FIELDS = 6;

    record StreamId(int gateway, long random) {}

    /** The part that all receipts of a stream's partition share. */
    static String prefix(StreamId stream, int topic, int partition) {
        return stream.gateway()
                + "-"
                + Long.toUnsignedString(stream.random(), Character.MAX_RADIX)
                + "-"
                + topic
                + "-"
                + partition
                + "-";
    }

    static void append(JsonBytes out, String prefix, long offset, long number) {
        out.ascii(prefix).number(offset).raw((byte) '-').number(number);
    }

    /**
     * @throws IllegalArgumentException if the text is not a receipt
     */
    static Receipt parse(String text) {
        String[] fields = text.split("-", FIELDS + 1);
        try {
            if (fields.length == FIELDS) {
                return new Receipt(
                        new StreamId(
                                Integer.parseInt(fields[0]),
                                Long.parseUnsignedLong(fields[1], Character.MAX_RADIX)),
                        Long.parseLong(fields[5]),
                        Integer.parseInt(fields[2]),
                        Integer.parseInt(fields[3]),
                        Long.parseLong(fields[4]));
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "'%.100s' is not a receipt: send the field receipt of a record from a stream with ack=manual"
                        .formatted(text));
    }
}
