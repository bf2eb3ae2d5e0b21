package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TopicConfigs;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a setting's value with the unit that the suffix of its name implies: {@code retention.ms}
 * 604800000 is 7 d. The value stays exact. Deterministic, without I/O.
 */
final class SettingUnits {

    /** Larger values disable a limit, as Long.MAX_VALUE does for flush.ms. */
    private static final long UNLIMITED_FROM = 9_000_000_000_000_000_000L;

    private static final int PARTS_MAX = 2;
    private static final List<Unit> TIMES =
            List.of(
                    new Unit("d", 86_400_000),
                    new Unit("h", 3_600_000),
                    new Unit("min", 60_000),
                    new Unit("s", 1_000),
                    new Unit("ms", 1));
    private static final List<Unit> SIZES =
            List.of(new Unit("GiB", 1 << 30), new Unit("MiB", 1 << 20), new Unit("KiB", 1 << 10));

    private record Unit(String name, long size) {
        String times(long count) {
            return count + " " + name;
        }
    }

    /** This value of a local retention setting means the same as the total retention. */
    private static final long AS_RETENTION = -2;

    private static final String LOCAL = "local.";

    private SettingUnits() {}

    /**
     * A setting that this release does not know is shown unchanged, because its unit is uncertain.
     */
    static String readable(String name, String value) {
        boolean isTime = name.endsWith(".ms");
        boolean hasUnit = (isTime || name.endsWith(".bytes")) && isKnown(name);
        if (!hasUnit) {
            return value.isEmpty() ? "an empty value" : value;
        }
        try {
            long number = Long.parseLong(value);
            if (number == AS_RETENTION && name.contains(LOCAL)) {
                return "the value of " + name.replace(LOCAL, "");
            }
            if (number == RetentionHold.DEFAULT_MAX && name.equals(TopicConfigs.RETENTION_MAX_MS)) {
                return "30 d more than retention.ms";
            }
            if (number < 0 || number >= UNLIMITED_FROM) {
                return "unlimited";
            }
            return isTime ? time(number) : size(number);
        } catch (NumberFormatException e) {
            return value;
        }
    }

    private static boolean isKnown(String name) {
        return TopicConfigs.all().find(name) != null
                || BrokerConfigs.all().find(name) != null
                || GroupConfigs.all().find(name) != null;
    }

    private static String time(long ms) {
        List<String> parts = new ArrayList<>();
        long left = ms;
        for (Unit unit : TIMES) {
            if (left >= unit.size()) {
                parts.add(unit.times(left / unit.size()));
                left %= unit.size();
            }
        }
        boolean isShort = !parts.isEmpty() && parts.size() <= PARTS_MAX;
        return isShort ? String.join(" ", parts) : ms + " ms";
    }

    private static String size(long bytes) {
        return SIZES.stream()
                .filter(unit -> bytes >= unit.size() && bytes % unit.size() == 0)
                .findFirst()
                .map(unit -> unit.times(bytes / unit.size()))
                .orElse(bytes + " B");
    }
}
