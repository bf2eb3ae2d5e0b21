package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.Loss.Range;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The losses of one subject since its last dismissal. Adding a loss twice changes nothing, so
 * gateways can repeat them.
 *
 * @param ranges by partition. A dismissed range is empty, and remembers how far losses were
 *     reported
 * @param isPartial whether more partitions are affected than are listed
 */
public record LossReport(long firstMs, long lastMs, List<Range> ranges, boolean isPartial) {
    public static final LossReport NONE = new LossReport(0, 0, List.of(), false);

    /** Every node keeps all reports in memory. */
    public static final int REPORTS_MAX = 1_000;

    static final int RANGES_MAX = 100;
    private static final int RANGES_IN_TEXT = 3;

    public LossReport {
        ranges = List.copyOf(ranges);
    }

    public boolean isOpen() {
        return count() > 0;
    }

    public long count() {
        return ranges.stream().mapToLong(Range::count).sum();
    }

    /** The ranges that are not dismissed. */
    public List<Range> lost() {
        return ranges.stream().filter(each -> each.count() > 0).toList();
    }

    /** Such as "10 to 99 in partition 0". */
    public String offsetsText() {
        List<Range> lost = lost();
        return lost.stream()
                        .limit(RANGES_IN_TEXT)
                        .map(each ->
                                each.startOffset()
                                        + (each.endOffset() - each.startOffset() > 1
                                                ? " to " + (each.endOffset() - 1)
                                                : "")
                                        + " in partition "
                                        + each.partition())
                        .collect(Collectors.joining(", "))
                + (lost.size() > RANGES_IN_TEXT ? ", and more partitions" : "");
    }

    public LossReport dismissed() {
        return new LossReport(
                firstMs,
                lastMs,
                ranges.stream()
                        .map(each ->
                                Range.whole(each.partition(), each.endOffset(), each.endOffset()))
                        .toList(),
                false);
    }

    public LossReport plus(List<Loss> losses) {
        Map<Integer, Range> merged = new TreeMap<>();
        ranges.forEach(each -> merged.put(each.partition(), each));
        var times = new LongSummaryStatistics();
        boolean hasMore = isPartial;
        for (Loss loss :
                losses.stream()
                        .sorted(Comparator.comparingLong(each -> each.range().endOffset()))
                        .toList()) {
            Range added = loss.range();
            Range known = merged.get(added.partition());
            boolean isFull = known == null && merged.size() >= RANGES_MAX;
            // Without a range to compare, only its time shows that a loss is new.
            if (known != null
                    ? added.endOffset() <= known.endOffset()
                    : isFull && loss.timeMs() <= lastMs) {
                continue;
            }
            times.accept(loss.timeMs());
            if (isFull && !removeDismissed(merged)) {
                hasMore = true;
            } else {
                merged.put(added.partition(), known == null ? added : extended(known, added));
            }
        }
        return times.getCount() == 0
                ? this
                : new LossReport(
                        isOpen() ? firstMs : times.getMin(),
                        Math.max(lastMs, times.getMax()),
                        List.copyOf(merged.values()),
                        hasMore);
    }

    private static boolean removeDismissed(Map<Integer, Range> ranges) {
        Optional<Range> dismissed =
                ranges.values().stream().filter(each -> each.count() == 0).findFirst();
        dismissed.ifPresent(each -> ranges.remove(each.partition()));
        return dismissed.isPresent();
    }

    private static Range extended(Range known, Range added) {
        long from = Math.max(known.endOffset(), added.startOffset());
        long count = known.count() + Math.min(added.count(), added.endOffset() - from);
        boolean includesKnown = added.startOffset() <= known.startOffset();
        return new Range(
                known.partition(),
                known.count() == 0 ? from : known.startOffset(),
                added.endOffset(),
                includesKnown ? Math.min(count, added.count()) : count);
    }

    void write(FieldWriter out) {
        out.number(firstMs);
        out.number(lastMs);
        out.list(ranges, each -> each.write(out));
        out.bool(isPartial);
    }

    static LossReport read(FieldReader in) {
        return new LossReport(in.number(), in.number(), in.list(() -> Range.read(in)), in.bool());
    }
}
