package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.TierImage;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of an object in a partition's folder. No name is written twice. Names sort by kind, and
 * then by offset.
 *
 * @param endOffset the offset after the last record that the object contains or lists
 * @param leaderEpoch the epoch of the leader that wrote it
 * @param nonce random for each upload
 */
public record ObjectName(Kind kind, long endOffset, int leaderEpoch, long nonce) {
    private static final Pattern FORMAT =
            Pattern.compile(
                    "(index|page|records)-(0\\d{19})-(\\d{1,10})-([0-9a-f]{16})(\\..*\\.tmp)?");

    /** What an object contains. */
    public enum Kind {
        INDEX,
        PAGE,
        RECORDS;

        /** Sorts before the names of this kind that end at the offset or later. */
        String from(long endOffset) {
            return String.format(
                    Locale.ROOT, "%s-%020d", name().toLowerCase(Locale.ROOT), endOffset);
        }
    }

    public static ObjectName indexOf(TierImage tier) {
        return new ObjectName(
                Kind.INDEX, tier.endOffset(), tier.index().leaderEpoch(), tier.index().nonce());
    }

    /**
     * Also accepts the temporary file of an interrupted write. Null if no broker wrote the name.
     */
    public static @Nullable ObjectName parse(String name) {
        Matcher fields = FORMAT.matcher(name);
        try {
            return fields.matches()
                    ? new ObjectName(
                            Kind.valueOf(fields.group(1).toUpperCase(Locale.ROOT)),
                            Long.parseLong(fields.group(2)),
                            Integer.parseInt(fields.group(3)),
                            Long.parseUnsignedLong(fields.group(4), 16))
                    : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    @Override
    public String toString() {
        return kind.from(endOffset) + "-" + leaderEpoch + "-" + HexFormat.of().toHexDigits(nonce);
    }
}
