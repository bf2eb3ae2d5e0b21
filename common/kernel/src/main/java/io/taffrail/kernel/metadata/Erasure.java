package io.taffrail.kernel.metadata;

/**
 * The removal of some keys' records from every file of the cluster. See docs/formats/erasure.md.
 *
 * @param sequence orders the erasures. It follows the clock, so that restored metadata assigns none
 *     that a log has already applied
 */
public record Erasure(
        long sequence, long requestedMs, ErasureRequest request, ErasureProgress progress) {

    /** How long a completed erasure stays in the metadata, for standbys that are behind. */
    public static final long KEPT_MS = 7 * 24 * 3_600_000L;

    public boolean isExpired(long nowMs) {
        return progress.isComplete() && nowMs - progress.completedMs() >= KEPT_MS;
    }

    public void write(FieldWriter out) {
        out.number(sequence);
        out.number(requestedMs);
        request.write(out);
        progress.write(out);
    }

    public static Erasure read(FieldReader in) {
        return new Erasure(
                in.number(), in.number(), ErasureRequest.read(in), ErasureProgress.read(in));
    }
}
