package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.sample.KeyViews.SampledPartition;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** One partition's part of a sample. */
final class SampledPart {

    final TopicPartition partition;
    final @Nullable Long startOffset;
    final @Nullable Long endOffset;
    long fromOffset;
    long toOffset;
    int records;
    int withoutKey;
    @Nullable String problem;

    SampledPart(TopicPartition partition, LogBounds bounds) {
        this.partition = partition;
        this.startOffset = bounds.start(partition);
        this.endOffset = bounds.end(partition);
        Rejection rejection = bounds.rejection(partition);
        this.problem = rejection == null ? null : rejection.message();
    }

    long length() {
        return startOffset == null || endOffset == null ? 0 : endOffset - startOffset;
    }

    /** Sets the start of the partition's sample, in proportion to its length. */
    void begin(double total, int recordsMax) {
        if (startOffset != null && endOffset != null) {
            long fair =
                    total <= recordsMax
                            ? length()
                            : Math.max(1, (long) (length() / total * recordsMax));
            fromOffset = Math.max(startOffset, endOffset - fair);
            toOffset = fromOffset;
        }
    }

    boolean isOpen() {
        return problem == null && endOffset != null && toOffset < endOffset;
    }

    /** Whether all records of the partition are in the sample. */
    boolean isWhole() {
        return startOffset != null && fromOffset == startOffset && !isOpen() && problem == null;
    }

    SampledPartition view() {
        boolean isKnown = startOffset != null && endOffset != null;
        return new SampledPartition(
                isKnown ? String.valueOf(startOffset) : null,
                isKnown ? String.valueOf(endOffset) : null,
                isKnown ? String.valueOf(fromOffset) : null,
                isKnown ? String.valueOf(toOffset) : null,
                records,
                withoutKey,
                problem);
    }

    void fail(String why) {
        problem = why;
    }

    void add(long offset, boolean hasKey) {
        records++;
        withoutKey += hasKey ? 0 : 1;
        toOffset = offset + 1;
    }

    void advanceTo(long offset) {
        toOffset = offset;
    }
}
