package io.taffrail.protocol.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The parts of a request, divided into allowed and denied. */
record Split<T>(List<T> allowed, List<T> refused) {

    /** Returns null if all parts are allowed, so that the common case allocates nothing. */
    static <T> @Nullable Split<T> of(Collection<T> parts, Predicate<? super T> isAllowed) {
        Split<T> split = null;
        int seen = 0;
        for (T part : parts) {
            boolean isOne = isAllowed.test(part);
            if (split == null && !isOne) {
                split = new Split<>(firstOf(parts, seen), new ArrayList<>());
            }
            if (split != null) {
                (isOne ? split.allowed : split.refused).add(part);
            }
            seen++;
        }
        return split;
    }

    private static <T> List<T> firstOf(Collection<T> parts, int count) {
        var first = new ArrayList<T>(parts.size());
        parts.stream().limit(count).forEach(first::add);
        return first;
    }

    boolean isAnythingLeft() {
        return !allowed.isEmpty();
    }

    /** Removes the denied parts in place, for collections that cannot be replaced with a list. */
    void takeOutOf(Collection<T> parts) {
        Set<T> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        gone.addAll(refused);
        parts.removeIf(gone::contains);
    }
}
