package io.taffrail.kernel.metadata;

/**
 * One broker's progress with an erasure.
 *
 * @param sequence identifies the {@link Erasure}
 * @param percent of the bytes that it has to search
 * @param reason what keeps it from finishing, with the remedy; empty if nothing does
 */
public record ErasureReport(long sequence, int brokerId, Stage stage, int percent, String reason) {

    /** The ordinals are stored. */
    public enum Stage {
        /** Its replicas can still serve the records. */
        ERASING,
        /** They cannot, but other files can have the records. */
        CLEARING,
        DONE
    }

    public void write(FieldWriter out) {
        out.number(sequence);
        out.number(brokerId);
        out.u8(stage.ordinal());
        out.number(percent);
        out.text(reason);
    }

    public static ErasureReport read(FieldReader in) {
        long sequence = in.number();
        int brokerId = in.integer();
        int stage = in.u8();
        if (stage >= Stage.values().length) {
            throw new UnreadableMetadata("unknown stage %d of an erasure".formatted(stage));
        }
        return new ErasureReport(
                sequence, brokerId, Stage.values()[stage], in.integer(), in.text());
    }
}
