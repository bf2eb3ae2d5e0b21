package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.ErasureReport.Stage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far an erasure has come.
 *
 * @param pending the latest report of each broker that is not done
 * @param hiddenMs since when no read returns the records, or 0. The unfenced brokers had erased
 *     them then, and any other replica erases them before it serves their offsets
 * @param completedMs since when no broker has a file with the records, or 0
 */
public record ErasureProgress(List<ErasureReport> pending, long hiddenMs, long completedMs) {

    public ErasureProgress {
        pending = List.copyOf(pending);
    }

    public boolean isHidden() {
        return hiddenMs > 0;
    }

    public boolean isComplete() {
        return completedMs > 0;
    }

    /** Null if the broker has nothing left to do. */
    public @Nullable ErasureReport of(int brokerId) {
        return pending.stream()
                .filter(each -> each.brokerId() == brokerId)
                .findFirst()
                .orElse(null);
    }

    /** With the report in place of its broker's previous one. */
    public ErasureProgress with(ErasureReport report) {
        return new ErasureProgress(
                pending.stream()
                        .map(each -> each.brokerId() == report.brokerId() ? report : each)
                        .toList(),
                hiddenMs,
                completedMs);
    }

    /** Draws the conclusions from the reports and from the brokers' registrations. */
    public ErasureProgress reviewed(MetadataImage image, long nowMs) {
        List<ErasureReport> left =
                pending.stream()
                        .filter(each ->
                                each.stage() != Stage.DONE && image.node(each.brokerId()) != null)
                        .toList();
        boolean isServed =
                left.stream()
                        .anyMatch(each ->
                                each.stage() == Stage.ERASING
                                        && image.node(each.brokerId()) instanceof NodeImage node
                                        && !node.fenced());
        long timeMs = Math.max(1, nowMs);
        return new ErasureProgress(
                left,
                isHidden() || isServed ? hiddenMs : timeMs,
                isComplete() || !left.isEmpty() ? completedMs : timeMs);
    }

    public void write(FieldWriter out) {
        out.list(pending, report -> report.write(out));
        out.number(hiddenMs);
        out.number(completedMs);
    }

    public static ErasureProgress read(FieldReader in) {
        return new ErasureProgress(in.list(() -> ErasureReport.read(in)), in.number(), in.number());
    }
}
