package io.taffrail.gateway.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Filters, sorts and pages a list. Deterministic, without I/O. */
final class ViewPaging {

    private ViewPaging() {}

    /**
     * @param total how many items match, on all pages
     */
    record Slice<T>(int total, List<T> items) {}

    /**
     * @param q a case-insensitive substring of the name
     * @param order the sort order; ties are sorted by name
     */
    static <T> Slice<T> of(
            Stream<T> all,
            Function<T, String> name,
            String q,
            Comparator<T> order,
            boolean isDescending,
            int offset,
            int limit) {
        String part = q.toLowerCase(Locale.ROOT);
        List<T> found =
                all.filter(one -> name.apply(one).toLowerCase(Locale.ROOT).contains(part))
                        .sorted(
                                (isDescending ? order.reversed() : order)
                                        .thenComparing(Comparator.comparing(name)))
                        .toList();
        int from = Math.min(offset, found.size());
        int to = (int) Math.min((long) from + limit, found.size());
        return new Slice<>(found.size(), found.subList(from, to));
    }
}
