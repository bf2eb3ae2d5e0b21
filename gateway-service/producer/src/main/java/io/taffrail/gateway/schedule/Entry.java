package io.taffrail.gateway.schedule;

import io.taffrail.protocol.records.KeyHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pending record in the index. Entries are ordered by state, time and offset.
 *
 * @param offset in the schedule
 */
public record Entry(State state, long dueMs, long offset, KeyHash key)
        implements Comparable<Entry> {

    /** In the order of a listing. */
    public enum State {
        /** Its topic has rejected it. */
        FAILED,
        /** Its partition is unavailable. */
        HELD,
        WAITING,
        /** It is due, but an open transaction replaces it. */
        REPLACED
    }

    private static final int STATE_SHIFT = 56;
    private static final List<State> STATES = List.of(State.values());
    private static final KeyHash NO_KEY = new KeyHash(0, 0);

    /** The position before all entries of that state. */
    public static Entry before(State state) {
        return new Entry(state, 0, -1, NO_KEY);
    }

    /** The state and the time as one number, in their order. */
    long rank() {
        return (long) STATES.indexOf(state) << STATE_SHIFT | dueMs;
    }

    static Entry of(long rank, long offset, KeyHash key) {
        return new Entry(
                STATES.get((int) (rank >>> STATE_SHIFT)),
                rank & ((1L << STATE_SHIFT) - 1),
                offset,
                key);
    }

    Entry in(State other) {
        return new Entry(other, dueMs, offset, key);
    }

    /** The position of a listing after this entry. */
    public String token() {
        return Long.toString(rank(), Character.MAX_RADIX)
                + "."
                + Long.toString(offset, Character.MAX_RADIX);
    }

    /** Null unless the text is a {@link #token}. */
    public static @Nullable Entry ofToken(String text) {
        if (!text.matches("[0-9a-z]{1,12}\\.[0-9a-z]{1,12}")) {
            return null;
        }
        int dot = text.indexOf('.');
        long rank = Long.parseLong(text, 0, dot, Character.MAX_RADIX);
        return rank >>> STATE_SHIFT >= STATES.size()
                ? null
                : of(
                        rank,
                        Long.parseLong(text, dot + 1, text.length(), Character.MAX_RADIX),
                        NO_KEY);
    }

    @Override
    public int compareTo(Entry other) {
        if (state != other.state) {
            return state.compareTo(other.state);
        }
        return dueMs != other.dueMs
                ? Long.compare(dueMs, other.dueMs)
                : Long.compare(offset, other.offset);
    }
}
