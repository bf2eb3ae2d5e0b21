package io.taffrail.broker.queue.state;

/** The number of finished records of a share-partition, by outcome. */
public record Totals(long accepted, long deadLettered, long discarded, long lostOffsets) {

    public static final Totals NONE = new Totals(0, 0, 0, 0);

    public Totals plus(Totals other) {
        return new Totals(
                accepted + other.accepted,
                deadLettered + other.deadLettered,
                discarded + other.discarded,
                lostOffsets + other.lostOffsets);
    }

    public Totals minus(Totals other) {
        return plus(
                new Totals(
                        -other.accepted,
                        -other.deadLettered,
                        -other.discarded,
                        -other.lostOffsets));
    }
}
