package io.taffrail.kernel.config;

/** The rule for records that are beyond their topic's retention when they are written. */
public final class LateWrites {
    /** A younger record was only delayed on its way, however short the retention is. */
    private static final long AGE_MS_MIN = 60_000;

    private LateWrites() {}

    /**
     * @param limitMs the age at which retention deletes a record, or -1
     */
    public static boolean isLate(long timestampMs, long limitMs, long nowMs) {
        return timestampMs >= 0
                && limitMs >= 0
                && nowMs - timestampMs > Math.max(limitMs, AGE_MS_MIN);
    }

    /** The command after which the topic keeps such records. */
    public static String command(String topic) {
        return "taffrail topic alter " + topic + " -c retention.ms=-1";
    }
}
