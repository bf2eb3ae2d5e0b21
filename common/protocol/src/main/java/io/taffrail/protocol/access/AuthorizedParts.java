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
record AuthorizedParts<T>(List<T> allowed, List<T> rejected) {

    /** Returns null if all parts are allowed, so that the common case allocates nothing. */
    static <T> @Nullable AuthorizedParts<T> of(
            Collection<T> parts, Predicate<? super T> isAllowed) {
        AuthorizedParts<T> split = null;
        int seen = 0;
        for (T part : parts) {
            boolean isPartAllowed = isAllowed.test(part);
            if (split == null && !isPartAllowed) {
                split = new AuthorizedParts<>(firstOf(parts, seen), new ArrayList<>());
            }
            if (split != null) {
                (isPartAllowed ? split.allowed : split.rejected).add(part);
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

    boolean hasAllowed() {
        return !allowed.isEmpty();
    }

    /** Removes the denied parts in place, for collections that cannot be replaced with a list. */
    void removeDeniedFrom(Collection<T> parts) {
        Set<T> removed = Collections.newSetFromMap(new IdentityHashMap<>());
        removed.addAll(rejected);
        parts.removeIf(removed::contains);
    }
}
