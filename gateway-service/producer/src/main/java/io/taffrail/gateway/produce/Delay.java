package io.taffrail.gateway.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.RecordEnvelope.Malformed;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.PrintedTimes;
import io.taffrail.plan.Times;
import io.taffrail.protocol.records.ScheduledRecord;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * When a record is delivered, and the id under which it waits. The response to a repeated request
 * is derived from the stored timestamp, so both follow from the time of acceptance.
 *
 * @param acceptedMs when the request was read, which is the timestamp of the pending record
 * @param timeMs the delay or the time; {@link ScheduledRecord#NO_TIME} if only an id is given
 * @param chosenId null to generate an id
 * @param seed distinguishes the generated ids of one millisecond
 */
public record Delay(
        long acceptedMs, long timeMs, boolean isRelative, @Nullable String chosenId, UUID seed) {

    public static final int ID_BYTES_MAX = 255;

    /** Spreads the time over all bits of an id. */
    private static final long MIX = 0x9E3779B97F4A7C15L;

    /** What a request calls the three options. */
    public record Names(String after, String at, String id) {
        public static final Names FIELDS = new Names("deliver_after", "deliver_at", "deliver_id");
        public static final Names HEADERS = new Names("Deliver-After", "Deliver-At", "Deliver-Id");

        public boolean contains(String name) {
            return after.equalsIgnoreCase(name)
                    || at.equalsIgnoreCase(name)
                    || id.equalsIgnoreCase(name);
        }
    }

    /**
     * @return null if no option is set
     * @throws Malformed with the name of the invalid option
     */
    public static @Nullable Delay parse(
            Names names,
            @Nullable String after,
            @Nullable String at,
            @Nullable String id,
            long nowMs)
            throws Malformed {
        if (after == null && at == null && id == null) {
            return null;
        }
        if (after != null && at != null) {
            throw new Malformed(
                    names.after() + " and " + names.at() + " are both set: use one of them");
        }
        if (id != null) {
            requireId(names.id(), id);
        }
        long timeMs =
                after != null
                        ? durationMs(names.after(), after, nowMs)
                        : at != null ? timeMs(names.at(), at) : ScheduledRecord.NO_TIME;
        return new Delay(nowMs, timeMs, after != null, id, UUID.randomUUID());
    }

    /** Servers reject or normalize the excluded characters in a path, even if they are escaped. */
    private static void requireId(String name, String id) throws Malformed {
        int bytes = id.getBytes(UTF_8).length;
        if (bytes == 0 || bytes > ID_BYTES_MAX) {
            throw new Malformed(
                    "%s has %d bytes: use 1 to %d".formatted(name, bytes, ID_BYTES_MAX));
        }
        if (id.equals(".") || id.equals("..") || id.chars().anyMatch(Character::isISOControl)) {
            throw new Malformed(
                    name
                            + " is only dots, or has a control character, so no URL can name it: use another id");
        }
    }

    private static long durationMs(String name, String text, long nowMs) throws Malformed {
        long durationMs;
        try {
            durationMs = text.equals("0") ? 0 : Times.durationMs(text);
        } catch (PlanException e) {
            throw new Malformed(name + ": " + e.getMessage());
        }
        if (durationMs > ScheduledRecord.DUE_MS_MAX - nowMs) {
            throw new Malformed(
                    name + " " + text + " ends after the year 2286: use a shorter delay");
        }
        return durationMs;
    }

    private static long timeMs(String name, String text) throws Malformed {
        long timeMs = ScheduledRecord.parseTime(text);
        if (timeMs == ScheduledRecord.NO_TIME
                && PrintedTimes.instant(text) instanceof Instant printed) {
            timeMs = ScheduledRecord.parseTime(printed.toString());
        }
        if (timeMs == ScheduledRecord.NO_TIME) {
            throw new Malformed(
                    name + " '" + text + "' is not a valid time: " + ScheduledRecord.TIME_ADVICE);
        }
        return timeMs;
    }

    public boolean hasTime() {
        return timeMs != ScheduledRecord.NO_TIME;
    }

    int chosenIdChars() {
        return chosenId == null ? 0 : chosenId.length();
    }

    public long dueMs() {
        return isRelative ? acceptedMs + timeMs : timeMs;
    }

    public String id() {
        return chosenId != null
                ? chosenId
                : new UUID(
                                seed.getMostSignificantBits() ^ (acceptedMs * MIX),
                                seed.getLeastSignificantBits())
                        .toString();
    }

    /** The same options for a record that was read at that time. */
    public Delay acceptedAt(long nowMs) {
        return new Delay(nowMs, timeMs, isRelative, chosenId, seed);
    }

    /** A copy for one of the records that share a seed. */
    public Delay seeded(UUID shared, long index) {
        return new Delay(
                acceptedMs,
                timeMs,
                isRelative,
                chosenId,
                new UUID(
                        shared.getMostSignificantBits(), shared.getLeastSignificantBits() + index));
    }

    /** A copy that takes the other's time if it has none. */
    public Delay orTimeOf(Delay other) {
        return hasTime()
                ? this
                : new Delay(acceptedMs, other.timeMs, other.isRelative, chosenId, seed);
    }

    /** Writes the result of a scheduled record: {@code "id":"..","deliver_at":".."}. */
    public void appendResult(JsonBytes out, IsoTime time) {
        appendResult(out, id(), dueMs(), time);
    }

    public static void appendResult(JsonBytes out, String id, long dueMs, IsoTime time) {
        out.ascii("\"id\":").string(id).ascii(",\"deliver_at\":");
        time.write(out, dueMs);
    }
}
