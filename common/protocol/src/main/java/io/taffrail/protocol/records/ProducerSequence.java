package io.taffrail.protocol.records;

/** Arithmetic for producer sequence numbers, which wrap from 2^31 - 1 to 0. */
public final class ProducerSequence {

    private ProducerSequence() {}

    public static int plus(int sequence, int increment) {
        return (int) ((sequence + (long) increment) & Integer.MAX_VALUE);
    }

    /** The number of increments from one sequence number to the other. */
    public static int distance(int from, int to) {
        return (int) ((to - (long) from) & Integer.MAX_VALUE);
    }
}
