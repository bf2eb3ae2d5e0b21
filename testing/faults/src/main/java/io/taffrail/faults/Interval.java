package io.taffrail.faults;

/** A period between two values of {@link System#nanoTime}. */
record Interval(long fromNs, long toNs) {

    static Interval since(long fromNs) {
        return new Interval(fromNs, System.nanoTime());
    }

    boolean contains(long atNs) {
        return fromNs <= atNs && atNs <= toNs;
    }

    boolean overlaps(Interval other) {
        return fromNs <= other.toNs && other.fromNs <= toNs;
    }
}
