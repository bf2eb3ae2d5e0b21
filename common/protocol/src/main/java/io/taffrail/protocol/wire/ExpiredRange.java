package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.Loss;
import java.util.List;
import java.util.stream.Stream;

/**
 * Offsets that a leader's retention has deleted, or that had expired when they were written.
 *
 * @param loss with {@link Loss.Kind#UNCOMMITTED} it names no group, because only coordinators know
 *     which groups it affects. The range ends after its last committed record
 * @param misses the first requests of consumers for offsets before its end
 */
public record ExpiredRange(Loss loss, List<Miss> misses) {
    private static final int MISSES_MAX = 8;

    /** A fetch that was out of range. It does not name its group. */
    public record Miss(long offset, long timeMs) {}

    public static ExpiredRange of(Loss loss) {
        return new ExpiredRange(loss, List.of());
    }

    public long startOffset() {
        return loss.range().startOffset();
    }

    public long endOffset() {
        return loss.range().endOffset();
    }

    public boolean contains(long offset) {
        return offset >= startOffset() && offset < endOffset();
    }

    /** This range, extended back over an earlier one. */
    public ExpiredRange after(ExpiredRange earlier) {
        var both =
                new Loss.Range(
                        loss.range().partition(),
                        Math.min(earlier.startOffset(), startOffset()),
                        endOffset(),
                        earlier.loss.range().count() + loss.range().count());
        return new ExpiredRange(new Loss(loss.key(), loss.timeMs(), both), misses);
    }

    /** A consumer that misses an earlier offset skips this range too. */
    public ExpiredRange with(Miss miss) {
        boolean isNew =
                miss.offset < endOffset()
                        && misses.size() < MISSES_MAX
                        && misses.stream().noneMatch(each -> each.offset == miss.offset);
        return isNew
                ? new ExpiredRange(loss, Stream.concat(misses.stream(), Stream.of(miss)).toList())
                : this;
    }

    public void write(FieldWriter out) {
        loss.write(out);
        out.list(
                misses,
                each -> {
                    out.number(each.offset);
                    out.number(each.timeMs);
                });
    }

    public static ExpiredRange read(FieldReader in) {
        return new ExpiredRange(Loss.read(in), in.list(() -> new Miss(in.number(), in.number())));
    }
}
