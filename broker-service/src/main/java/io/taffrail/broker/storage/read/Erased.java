package io.taffrail.broker.storage.read;

/**
 * How far a log has followed its topic's erasures.
 *
 * @param sequence no segment has records of the erasures up to it
 * @param isBehind whether the cleaner has work for later ones, or must store the sequence
 * @param withheldEndOffset consumers must not read below it, because other replicas have erased
 *     records there that this one may still have
 */
public record Erased(long sequence, boolean isBehind, long withheldEndOffset) {

    public static final Erased NEVER = new Erased(0, false, 0);
}
